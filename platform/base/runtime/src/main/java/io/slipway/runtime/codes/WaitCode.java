package io.slipway.runtime.codes;

/** Why an instance, a deployment or the run of a job waits. */
public enum WaitCode implements Code {
    BACK_OFF,
    OFFERS_REQUESTED,
    NO_OFFERS,
    OFFERS_WITHHELD,
    QUOTA,
    AGENT_CLOSED,
    PUBLIC_AGENTS,
    ROLE,
    CONSTRAINT,
    RESERVATION,
    CPUS,
    MEMORY,
    DISK,
    GPUS,
    PORTS,
    SCARCE_RESOURCES,
    OTHER_AGENTS,
    OWN_PORT,
    PREEMPTED,
    PREEMPTING,
    INSTANCE_HELD,
    INSTANCES_STARTING,
    INSTANCES_ENDING,
    RELEASE_JOB,
    RELEASE_STAGE,
    OTHER_RUNS,
    VOLUME,
    MASTER,
    OTHER
}
