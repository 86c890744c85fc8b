"""Plants faults in a copy of src/core/classic.h, and checks that the proofs can't accept them.

usage: refute.py FOLDER

For each fault, Coq proves with a counterexample that a statement is false. So no repair of the
proofs could let this fault pass.
"""
import pathlib
import shutil
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
COMMON = HERE.parent / "common"
SOURCE = HERE.parents[1] / "src"

# The statement, the text of the header, its replacement, and how `Holds` leads to a contradiction.
FAULTS = [
    (
        "first_attempts_avoid_isolated_brokers",
        "is_available(broker, now) && is_wanted",
        "is_available(broker, now) || is_wanted",
        (
            "destruct (Holds (sample true 2) 0 (sample_is_ok _)) as [_ H];"
            " [easy..|now exists 2|now vm_compute in H]."
        ),
    ),
    (
        "first_attempts_take_turns",
        "java_add(value, 1)",
        "java_add(value, 3)",
        "now apply (Holds id (sample false 2) 0 1 (sample_is_ok _)).",
    ),
    (
        "retries_avoid_the_last_broker",
        "broker != last_broker_name",
        "broker == last_broker_name",
        (
            "destruct (Holds (sample false 2) 0 0 (sample_is_ok _)) as [_ H];"
            " [easy..|now exists 2|vm_compute in H; now apply H]."
        ),
    ),
    (
        "updates_isolate_as_the_tables_say",
        "duration_for(current_latency,",
        "duration_for(current_latency - 1,",
        """destruct (Holds (sample true 2) 1 550 false 0 (sample_is_ok _))
             as (_ & _ & _ & d & (i & I & Later & D) & Until); [easy..|].
           change (-1 <= i < 3) in I. assert (i = 2) as ->.
           { specialize (Later 2). change (i < 2 < 3 -> 550 < 550) in Later. lia. }
           destruct D as [_ ->]. specialize (Until 0). vm_compute in Until.
           discriminate (proj2 Until eq_refl).""",
    ),
    (
        "selections_only_remove_items",
        "if (write_queue_nums > 0) {",
        "if (write_queue_nums > 1) {",
        (
            "destruct (Holds (sample true 2) 0 0 (sample_is_ok _)) as [_ H]."
            " vm_compute in H. destruct (H 1) as [H1|[_ H1]]; now cbv in H1."
        ),
    ),
    (
        "picks_from_the_better_half",
        "index % (items / 2)",
        "index % items",
        "destruct (Holds _ 0 (proj1 (sample_is_ok true))) as [_ H]. now vm_compute in H.",
    ),
]


def compiles(folder, name):
    command = ["coqc", "-q", "-w", "-all", "-Q", ".", "Sidestep", f"{name}.v"]
    return subprocess.run(command, cwd=folder).returncode == 0


def refute(folder, statement, old, new, proof):
    header = (SOURCE / "core/classic.h").read_text()
    if header.count(old) != 1:
        sys.exit(f"refute.py: classic.h must have this text once, to plant a fault there: {old}")
    (folder / "core/classic.h").write_text(header.replace(old, new))
    translate = [sys.executable, "-B", COMMON / "translate.py", folder, "classic"]
    (folder / "Source.v").write_bytes(subprocess.check_output(translate))
    (folder / "Refuted.v").write_text(
        "From Sidestep Require Import Sample.\n"
        "Set Default Timeout 60.\n"
        f"Theorem refuted : ~ {statement}.\nProof. intros Holds. {proof} Qed.\n"
    )
    if not all(compiles(folder, name) for name in ("Source", "Statements", "Sample", "Refuted")):
        sys.exit(f"refute.py: Coq does not show that `{new}` makes {statement} false")
    print(f"the fault `{new}` makes the theorem {statement} false", flush=True)


def main(folder):
    shutil.copytree(SOURCE / "core", folder / "core", dirs_exist_ok=True)
    for file in (*COMMON.glob("*.v"), *HERE.glob("*.v")):
        shutil.copy(file, folder)
    if not (compiles(folder, "Machine") and compiles(folder, "Logic")):
        sys.exit("refute.py: formal/common does not compile")
    for fault in FAULTS:
        refute(folder, *fault)


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]).resolve())
