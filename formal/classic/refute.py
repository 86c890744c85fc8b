"""Shows that each of these mutants (proptests/mutants/mutants.json) breaks a theorem of classic.

usage: python3 -m formal.classic.refute FOLDER
"""

import pathlib
import sys

from formal.common.injection import GIVES_UP_EARLY, Bug, refute_all, wrong_default, wrong_result

BUGS = [
    wrong_default("classic-isolates-by-default"),
    wrong_default("classic-wrong-default-level"),
    wrong_result(
        "classic-forgets-the-latency",
        "same_item",
        "(table sample_strategy) 0 5 0 0",
        "fun f => get f 0",
    ),
    Bug(
        "classic-ignores-isolation",
        "isolated_broker_is_never_chosen_on_first_attempts",
        (
            "destruct (Holds (sample true 2) 0 (sample_is_ok _)) as [_ H];"
            " [easy..|now exists 2|now vm_compute in H]."
        ),
    ),
    Bug(
        "classic-counter-steps-thrice",
        "first_attempts_take_turns",
        "now apply (Holds id (sample false 2) 0 1 (sample_is_ok _)).",
    ),
    Bug(
        "classic-retry-stays-while-off",
        "retries_avoid_the_last_broker",
        (
            "destruct (Holds (sample false 2) 0 0 (sample_is_ok _)) as [_ H];"
            " [easy..|now exists 2|vm_compute in H; now apply H]."
        ),
    ),
    Bug(
        "java-threshold-exclusive",
        "updates_isolate_as_the_tables_say",
        """destruct (Holds (sample true 2) 1 550 false 0 (sample_is_ok _))
             as (_ & _ & _ & d & (i & I & Later & D) & Until); [easy..|].
           change (-1 <= i < 3) in I. assert (i = 2) as ->.
           { specialize (Later 2). change (i < 2 < 3 -> 550 < 550) in Later. lia. }
           destruct D as [_ ->]. specialize (Until 0). vm_compute in Until.
           discriminate (proj2 Until eq_refl).""",
    ),
    Bug(
        "classic-removes-a-broker-with-one-queue",
        "selections_only_remove_items",
        (
            "destruct (Holds (sample true 2) 0 0 (sample_is_ok _)) as [_ H]."
            " vm_compute in H. destruct (H 1) as [H1|[_ H1]]; now cbv in H1."
        ),
    ),
    Bug(
        "classic-picks-from-all",
        "picks_from_the_better_half",
        "destruct (Holds _ 0 (proj1 (sample_is_ok true))) as [_ H]. now vm_compute in H.",
    ),
    Bug(
        "classic-queue-id-is-unbounded",
        "chosen_queue_exists",
        (
            "destruct (Holds (sample true 2) 0 0 (sample_is_ok _)) as [_ H]."
            " set (result := value _) in H. destruct result as [pos s] eqn:E."
            " destruct H as (P & _ & H). specialize (H (sample_queues_exist _) pos P)."
            " vm_compute in E. injection E as <- <-. now vm_compute in H."
        ),
    ),
    Bug(
        "classic-fallback-keeps-the-list",
        "queue_is_at_position",
        """pose (s := sample true 1). specialize (Holds (S.config s) (items_of s)
             (T.info (S.tp_info s)) (counters_of s) (SelectRequest.make 0 0)).
           now vm_compute in Holds.""",
    ),
    Bug(
        "classic-ignores-the-counter",
        "available_brokers_take_turns",
        (
            "unshelve epose proof (Holds (fun _ => 30000) (sample true 2) 1 (sample_is_ok _)"
            " _ _ _ (fun _ _ => sample_recovers)) as H; [easy..|now vm_compute in H]."
        ),
    ),
    Bug("classic-retries-the-wrong-codes", "send_uses_its_retries", GIVES_UP_EARLY),
]

if __name__ == "__main__":
    wording = ["Statements.v", "SendStatements.v", "Sample.v"]
    refute_all(pathlib.Path(sys.argv[1]).resolve(), "classic", wording, BUGS)
