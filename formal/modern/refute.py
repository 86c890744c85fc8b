"""Shows that the theorems about `modern` notice bugs: each mutant below makes one of them false.

usage: python3 -m formal.modern.refute FOLDER
SIDESTEP_CLANG names the Clang to use, if that is not clang++. FOLDER gets the generated files.

A theorem could be worded so weakly that it holds for wrong code, too. So for each entry
`Bug(mutant, theorem, proof)` of BUGS, refute_all() plants the mutant in a copy of the C++ source,
translates that copy to Coq, and lets Coq check this:

    Theorem refuted : ~ theorem. Proof. intros Holds. <proof> Qed.

The mutants are defined in proptests/mutants/mutants.json. Each proof is a counterexample, written
in Coq's tactics, and has the same three steps, although the shortest ones work on `Holds` itself:

1. It applies `Holds`, the assumption that the theorem is true, to concrete inputs. The claim that
   results is called `H`.
2. It shows that these inputs meet the theorem's premises, mostly with our tactic `conditions`.
3. It runs the mutated code with `vm_compute`, and finds that `H` is false. `now`, `easy` and `lia`
   are the tactics that close such a contradiction.

The inputs come from Sample.v. Brokers are numbers, and times are in ms.

- `sample` is a new strategy for the brokers 0 and 1, with isolation on and Java's latency table.
- `topic c` has the counter c, and three queues: two of broker 0, and then one of broker 1. A
  selection steps the counter first, so in `topic 2` it begins at the first queue of broker 0.
- A history lists earlier calls, the newest first. `responds_fast b` is a success at broker b.
  `fails b reachable` isolates b from the time 0 to 10000, and sets its flag `reachable`.
- `none` stands for the last broker of a first attempt.

The arguments of `Holds` are the variables of the theorem's `forall`, in order. Each `_` stands for
a premise that the following tactics prove. Ids such as [FT-7] refer to spec/modern.md.

A selection makes a first pass over the queues for a broker that is not isolated, and a second pass
for one that is reachable. Both skip the last broker. Its last resort is the next queue in turn.
"""

import pathlib
import sys

from formal.common.injection import (
    GIVES_UP_EARLY,
    Bug,
    differs_in,
    one_send,
    refute_all,
    wrong_default,
    wrong_result,
)


def one_selection(history, last, contradiction):
    """Returns a proof that refutes a theorem about a single selection.

    The selection is made in `topic 2` at the time 0, without a reset, after the calls `history`
    and with the last broker `last`. The proof computes the chosen queue, so that `H` becomes the
    theorem's claim about that very queue. The tactics in `contradiction` must then refute `H`.
    """
    return (
        f"destruct (Holds sample {history} (topic 2) {last} false 0 0) as [_ H];"
        " [cbv zeta beta; conditions..|]."
        " set (result := value _) in H. vm_compute in result. subst result."
        f" cbv beta iota zeta in H. {contradiction}"
    )


# A `contradiction` for a mutant that has chosen broker 0. `H` claims that the chosen broker lacks
# some property, such as being isolated. These tactics show that broker 0 has that property.
BROKER_0_WAS_FORBIDDEN = "apply H. change (Queue.broker _) with 0. conditions."

# A `contradiction` for a mutant whose retry has chosen the last broker. `H` claims that the two
# brokers differ, but they are the same number.
RETRY_HAS_STAYED = "now apply H."

# A `contradiction` for a claim of `H` that the code has no undefined behaviour. That claim computes
# to a list of conditions, such as that an index is in range, and one of them is false.
A_SAFETY_CONDITION_FAILS = "vm_compute in H. now decompose [and] H."

# The fault table after one response of broker 0: it took 5 ms, isolates for 0 ms, marks the broker
# as reachable, and came at the time 0. Broker 1 has no fault item.
TABLE_WITH_ITEM_OF_BROKER_0 = "(Spec.update_item (table sample) 0 5 0 true 0)"

# A pick, Java's pickOneAtLeast, returns the first reachable broker of the shuffled fault table.
# These numbers stand for the shuffle: broker 0 comes before broker 1.
TIE_BREAKERS = "(Build_array _ 2 id)"

BUGS = [
    # ---- The defaults and the fault table ----
    # wrong_default() compares the mutant's default settings with Java's.
    wrong_default("modern-isolates-by-default"),
    wrong_default("modern-wrong-default-duration"),
    # wrong_result() takes the mutant, a claim that a function equals its specification, the
    # function's arguments, and the part of the result in which the two differ. Here, broker 0 still
    # has its item after the removal.
    wrong_result(
        "modern-removal-keeps-the-item",
        "same_removal",
        f"{TABLE_WITH_ITEM_OF_BROKER_0} 0",
        "fun f => has_item f 0",
    ),
    # The specification picks broker 0, which is reachable. The mutant looks for an unreachable
    # broker instead, and finds none.
    wrong_result(
        "modern-picks-an-unreachable-broker",
        "same_pick",
        f"{TABLE_WITH_ITEM_OF_BROKER_0} {TIE_BREAKERS} ltac:(easy)",
        "Z.eqb 0",
    ),
    # ---- Selections ----
    # [FT-7] Broker 0 fails, and then responds quickly. The mutant ends its isolation, as Java did
    # up to 5.1.3, and chooses it. `proj1` takes the half of the claim that is about isolation.
    Bug(
        "modern-fast-response-ends-an-isolation",
        "isolated_broker_is_never_chosen",
        one_selection(
            "[responds_fast 0; fails 0 true]", "none", f"apply proj1 in H. {BROKER_0_WAS_FORBIDDEN}"
        ),
    ),
    # The counter steps from 2 to 3, and the mutant reads the list of three queues at that index.
    Bug(
        "modern-position-is-unbounded",
        "no_undefined_behaviour",
        (
            "assert (H : safe (perform (after sample []) (Select (topic 2) none false 0 0)))"
            f" by (apply Holds; conditions). {A_SAFETY_CONDITION_FAILS}"
        ),
    ),
    # Broker 0 is isolated and unreachable, and broker 1 is the last broker, so neither pass finds a
    # queue. The mutant then returns a position outside the list.
    Bug(
        "modern-has-no-last-resort",
        "chosen_queue_exists",
        one_selection("[fails 0 false]", "1", "lia."),
    ),
    # The selection returns the position 1, but the mutant returns the queue at the position 0.
    Bug(
        "modern-always-takes-the-first-queue",
        "queue_is_at_position",
        """specialize (Holds Config.default (table sample) (T.info (topic 0))
             ThreadLocalIndex.default SelectRequest.default). now vm_compute in Holds.""",
    ),
    # The mutant accepts a broker that is available or not the last one, instead of demanding both.
    # So a first attempt goes to the isolated broker 0.
    Bug(
        "modern-one-filter-is-enough",
        "isolated_broker_is_avoided",
        one_selection("[fails 0 true]", "none", BROKER_0_WAS_FORBIDDEN),
    ),
    # Both brokers are healthy, but the mutant's retry after broker 0 goes to broker 0 again.
    Bug(
        "modern-retry-stays",
        "retries_avoid_the_last_broker",
        one_selection("[]", "0", RETRY_HAS_STAYED),
    ),
    # Both brokers are isolated, and only broker 1 is reachable. The mutant chooses broker 0.
    Bug(
        "modern-ignores-reachable",
        "last_resort_is_reachable",
        one_selection("[fails 0 false; fails 1 true]", "none", BROKER_0_WAS_FORBIDDEN),
    ),
    # Both brokers are isolated but reachable, so the second pass, which looks for a reachable
    # broker, decides. In a retry after broker 0, the theorem forbids broker 0, which is both
    # isolated and the last broker. The mutant chooses it.
    Bug(
        "modern-second-pass-forgets-the-last-broker",
        "last_resort_is_reachable",
        one_selection("[fails 0 true; fails 1 true]", "0", BROKER_0_WAS_FORBIDDEN),
    ),
    # ---- Series of first attempts ----
    # These theorems take the history and the time as functions of the attempt's number.
    # Broker 0 has failed and is unreachable, and at the time 10000 its isolation is over. So one of
    # three attempts k must get the position 0. The mutant avoids the broker for ever, as Java 5.1.4
    # does, which the proof computes for each k.
    Bug(
        "modern-unreachable-broker-never-recovers",
        "available_queues_get_messages",
        (
            "destruct (Holds sample (fun _ => [fails 0 false]) (fun _ => 10000) (topic 2) 0)"
            " as (k & K & H); [conditions..|]. cbn in K."
            " assert (k = 0 \\/ k = 1 \\/ k = 2) as [->|[->| ->]] by lia; now vm_compute in H."
        ),
    ),
    # One round of three attempts must choose the position 0 exactly once. The mutant's counter
    # steps by 3, so in a list of three queues it chooses the same one each time.
    Bug(
        "modern-counter-steps-thrice",
        "equal_shares",
        (
            "unshelve epose proof (Holds sample (fun _ => []) (fun _ => 0) (topic 2) 1 _ _ _ 0 _)"
            " as H; [conditions..|now vm_compute in H]."
        ),
    ),
    # Both brokers are isolated and unreachable. Each of the two passes then goes once around the
    # list, and the last resort takes the next queue. The mutant forgets that last step of the
    # counter, so of 2 attempts, the position 0 gets both, and the position 1 none. The theorem
    # allows a difference of 1 between queues of one broker.
    Bug(
        "modern-last-resort-keeps-the-counter",
        "equal_shares_during_an_isolation",
        """unshelve epose proof (Holds sample (fun _ => [fails 0 false; fails 1 false]) (fun _ => 0)
             (topic 2) 2 0 1 _ _ _ _ _ _ _) as H;
             [easy|conditions|easy|now intros k pos|easy|easy|now right|].
           apply H. vm_compute. reflexivity.""",
    ),
    # ---- The pick, which no selection calls ----
    # The mutant compares broker 0 with the best broker so far, before there is one. So it reads the
    # tie-breakers at the index `none`, which is out of range.
    Bug(
        "modern-pick-reads-beyond-the-table",
        "remove_and_pick_are_defined",
        (
            f"destruct (Holds (table (after sample [responds_fast 0])) {TIE_BREAKERS} 0)"
            f" as [_ H]; [conditions..|]. {A_SAFETY_CONDITION_FAILS}"
        ),
    ),
    # ---- The send loop ----
    # The mutant sets a time limit for each attempt by default, which Java does not.
    Bug("modern-limits-attempts-by-default", "send_has_java_defaults", "now vm_compute in Holds."),
    # one_send(outcome, code, contradiction) runs a send with the default options, in which each
    # attempt has that outcome. Here each one times out, and differs_in() names the part in which
    # the mutant then differs from the specification: the fault item of broker 0.
    Bug(
        "modern-timeout-does-not-isolate",
        "send_meets_specification",
        one_send("timed_out", 0, differs_in("fun t => item (table (final_strategy t)) 0")),
    ),
    # `H` claims that each attempt in the list `attempts` ends within the send's timeout. The proof
    # applies it to the second one (`or_intror (or_introl …)`), which starts 100 ms later but gets
    # the whole timeout again.
    Bug(
        "modern-attempt-gets-the-whole-timeout",
        "attempts_end_within_the_timeout",
        one_send(
            "timed_out",
            0,
            """cbv beta in H. set (attempts := attempts_made _) in H. vm_compute in attempts.
               now apply (H _ (or_intror (or_introl eq_refl))).""",
        ),
    ),
    # Each attempt gets the error code 1, which Java retries. The mutant gives up after the first.
    Bug("modern-retries-the-wrong-codes", "send_uses_its_retries", GIVES_UP_EARLY),
    # With isolation off, three attempts that all time out must go to three different brokers. The
    # mutant resets the counter at each retry, and so tries the brokers 1, 2 and 1. The arguments
    # `[1; 2] 1 []` are the brokers before the repeated one, that one, and those after it. `H` then
    # claims that broker 0 is among the first two.
    Bug(
        "modern-resets-while-off",
        "send_tries_all_brokers_before_repeating",
        """destruct three_brokers_are_valid as [Topic Grouped].
           unshelve epose proof (Holds default_options (repeating AttemptOutcome.timed_out 0)
             three_brokers [1; 2] 1 [] defaults_are_valid eq_refl _ Topic Grouped eq_refl _ _ _ 0 _)
             as H; [easy|easy|now vm_compute|now left|easy|cbn in H; lia].""",
    ),
    # The theorem says that a send has fewer failed attempts than the route has brokers, if one of
    # them is healthy. `Run` describes a new send: the route has the brokers 0 and 1, broker 1 is
    # healthy, the send starts at 0 with a timeout of 3000 and 2 retries, and the two empty lists
    # are its history and its failures. Each `times_out` adds a failed attempt at broker 0. The
    # mutant allows a second one, because its retry forgets the last broker, and adds 10 s to the
    # time, so that the isolation seems to be over.
    Bug(
        "modern-retry-forgets-its-failures",
        "send_fails_at_no_broker_twice",
        """assert (Run : failing sample [0; 1] 1 0 3000 [] (sample_send 2) []) by now apply begins.
           do 2 times_out Run.
           apply (Holds _ _ _ _ _ 10000) in Run as [_ H];
             [cbn [length] in H; lia|exact sample_is_new|reflexivity
             |apply failure_duration; reflexivity|clear; lia|right; left; reflexivity].""",
    ),
]

if __name__ == "__main__":
    # These files define the theorems' statements and the samples. They contain no proof that the
    # rule is right, so they also compile with a mutant.
    definitions = ["Invariant.v", "Statements.v", "SendStatements.v", "Sample.v"]
    refute_all(pathlib.Path(sys.argv[1]).resolve(), "modern", definitions, BUGS)
