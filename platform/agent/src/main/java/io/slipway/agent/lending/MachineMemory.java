package io.slipway.agent.lending;

/** The memory of a machine in MiB, which programs other than tasks use too. */
public record MachineMemory(double available, double total) {
    /** For a machine that does not tell. */
    public static final MachineMemory UNKNOWN = new MachineMemory(Double.POSITIVE_INFINITY, 0);

    private static final double RESERVE_SHARE = 0.05;

    /** Twice the amount below which the agent reports pressure. */
    private static final double RESERVE_LEAST = 256;

    /** With less available, borrowers are evicted. */
    double reserve() {
        return Math.max(RESERVE_LEAST, total * RESERVE_SHARE);
    }
}
