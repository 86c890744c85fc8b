"""Shows that each of these mutants (proptests/mutants/mutants.json) breaks a theorem of modern.

usage: python3 -m formal.modern.refute FOLDER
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
    """A counterexample with the samples of Sample.v. `H` says what is wrongly claimed of it."""
    return (
        f"destruct (Holds sample {history} (topic 2) {last} false 0 0) as [_ H];"
        " [cbv zeta beta; conditions..|]."
        " set (result := value _) in H. vm_compute in result. subst result."
        f" cbv beta iota zeta in H. {contradiction}"
    )


# `H` says that the broker 0 is not isolated, or not both isolated and unreachable or the last.
BUT_IT_IS = "apply H. change (Queue.broker _) with 0. conditions."

ONE_ITEM = "(Spec.update_item (table sample) 0 5 0 true 0)"

BUGS = [
    wrong_default("modern-isolates-by-default"),
    wrong_default("modern-wrong-default-duration"),
    wrong_result(
        "modern-removal-keeps-the-item", "same_removal", f"{ONE_ITEM} 0", "fun f => has_item f 0"
    ),
    wrong_result(
        "modern-picks-an-unreachable-broker",
        "same_pick",
        f"{ONE_ITEM} (Build_array _ 2 id) ltac:(easy)",
        "Z.eqb 0",
    ),
    # [FT-7] A fast response ends an isolation, as up to 5.1.3.
    Bug(
        "modern-fast-response-ends-an-isolation",
        "isolated_broker_is_never_chosen",
        one_selection("[responds_fast 0; fails 0 true]", "none", f"apply proj1 in H. {BUT_IT_IS}"),
    ),
    Bug(
        "modern-position-is-unbounded",
        "no_undefined_behaviour",
        (
            "assert (H : safe (perform (after sample []) (Select (topic 2) none false 0 0)))"
            " by (apply Holds; conditions). vm_compute in H. now decompose [and] H."
        ),
    ),
    Bug(
        "modern-has-no-last-resort",
        "chosen_queue_exists",
        one_selection("[fails 0 false]", "1", "lia."),
    ),
    Bug(
        "modern-always-takes-the-first-queue",
        "queue_is_at_position",
        """specialize (Holds Config.default (table sample) (T.info (topic 0))
             ThreadLocalIndex.default SelectRequest.default). now vm_compute in Holds.""",
    ),
    Bug(
        "modern-one-filter-is-enough",
        "isolated_broker_is_avoided",
        one_selection("[fails 0 true]", "none", BUT_IT_IS),
    ),
    Bug(
        "modern-retry-stays",
        "retries_avoid_the_last_broker",
        one_selection("[]", "0", "now apply H."),
    ),
    Bug(
        "modern-ignores-reachable",
        "last_resort_is_reachable",
        one_selection("[fails 0 false; fails 1 true]", "none", BUT_IT_IS),
    ),
    # The second pass may return to the last broker, which a transport error leaves reachable.
    Bug(
        "modern-second-pass-forgets-the-last-broker",
        "last_resort_is_reachable",
        one_selection("[fails 0 true; fails 1 true]", "0", BUT_IT_IS),
    ),
    # An unreachable broker never comes back, as in 5.1.4.
    Bug(
        "modern-unreachable-broker-never-recovers",
        "available_queues_get_messages",
        (
            "destruct (Holds sample (fun _ => [fails 0 false]) (fun _ => 10000) (topic 2) 0)"
            " as (k & K & H); [conditions..|]. cbn in K."
            " assert (k = 0 \\/ k = 1 \\/ k = 2) as [->|[->| ->]] by lia; now vm_compute in H."
        ),
    ),
    Bug(
        "modern-counter-steps-thrice",
        "equal_shares",
        (
            "unshelve epose proof (Holds sample (fun _ => []) (fun _ => 0) (topic 2) 1 _ _ _ 0 _)"
            " as H; [conditions..|now vm_compute in H]."
        ),
    ),
    # The last resort does not step the counter, so the two whole passes always end at one queue.
    Bug(
        "modern-last-resort-keeps-the-counter",
        "equal_shares_during_an_isolation",
        """unshelve epose proof (Holds sample (fun _ => [fails 0 false; fails 1 false]) (fun _ => 0)
             (topic 2) 2 0 1 _ _ _ _ _ _ _) as H;
             [easy|conditions|easy|now intros k pos|easy|easy|now right|].
           apply H. vm_compute. reflexivity.""",
    ),
    Bug(
        "modern-pick-reads-beyond-the-table",
        "remove_and_pick_are_defined",
        (
            "destruct (Holds (table (after sample [responds_fast 0])) (Build_array _ 2 id) 0)"
            " as [_ H]; [conditions..|]. vm_compute in H. now decompose [and] H."
        ),
    ),
    Bug("modern-limits-attempts-by-default", "send_has_java_defaults", "now vm_compute in Holds."),
    Bug(
        "modern-timeout-does-not-isolate",
        "send_meets_specification",
        one_send("timed_out", 0, differs_in("fun t => item (table (final_strategy t)) 0")),
    ),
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
    Bug("modern-retries-the-wrong-codes", "send_uses_its_retries", GIVES_UP_EARLY),
    Bug(
        "modern-resets-while-off",
        "send_tries_all_brokers_before_repeating",
        """destruct three_brokers_are_valid as [Topic Grouped].
           unshelve epose proof (Holds default_options (repeating AttemptOutcome.timed_out 0)
             three_brokers [1; 2] 1 [] defaults_are_valid eq_refl _ Topic Grouped eq_refl _ _ _ 0 _)
             as H; [easy|easy|now vm_compute|now left|easy|cbn in H; lia].""",
    ),
    # A retry forgets the last broker, and reads a clock that is ahead.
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
    wording = ["Invariant.v", "Statements.v", "SendStatements.v", "Sample.v"]
    refute_all(pathlib.Path(sys.argv[1]).resolve(), "modern", wording, BUGS)
