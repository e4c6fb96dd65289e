package io.slipway.volumes;

import io.slipway.marathonapi.ApiError;
import io.slipway.mesosapi.agent.VolumeCalls;

/**
 * The steps of a {@link Transfer} that move bytes to an agent. Each blocks, and fails when the transfer is cancelled.
 */
record Copying(Transfer transfer) {
    /** Closes the reading session. */
    void copy(String what, AgentVolumes.Session reading, AgentVolumes.Session writing) {
        transfer.step("copying " + what + " to " + writing.agent().host());
        try (reading) {
            AgentVolumes.Output output = null;
            do {
                output = reading.read(output == null ? 0 : output.next());
                byte[] piece = output.bytes();
                transfer.await(() -> piece.length == 0 || writing.offer(piece));
                transfer.copied(piece.length);
            } while (output.exitCode() == null);
            if (output.exitCode() != 0) {
                throw new ApiError(409, "files of " + what + " changed while they were copied");
            }
            transfer.await(() -> writing.offer(new byte[0]));
        }
    }

    void awaitUnpacked(AgentVolumes.Session writing) {
        transfer.await(() -> writing.read(0).next() > 0);
    }

    void install(AgentVolumes.Session writing) {
        transfer.step("writing to the disk of " + writing.agent().host());
        writing.agent()
                .call("install", new VolumeCalls.Session(writing.id()), VolumeCalls.Session.class)
                .join();
        transfer.await(() -> writing.read(1).exitCode() != null);
    }
}
