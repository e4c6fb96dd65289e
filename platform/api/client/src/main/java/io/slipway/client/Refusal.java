package io.slipway.client;

/** Which of the cluster's warnings refuse a change of apps, pods, groups or jobs. */
public enum Refusal {
    /** None, as in Marathon and Metronome. For a release, only a dry run can choose this. */
    NOTHING,
    /** Those after which the change would not do what it says, such as an unknown field. This is the default. */
    HARMFUL,
    /** All of them. */
    ALL
}
