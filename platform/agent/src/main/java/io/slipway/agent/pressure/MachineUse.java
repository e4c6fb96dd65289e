package io.slipway.agent.pressure;

/** What all processes of a machine use; zeros if that is unknown. Ticks are of all processors, since the boot. */
public record MachineUse(long busyTicks, long ticks, long memoryUsedBytes, long memoryBytes) {}
