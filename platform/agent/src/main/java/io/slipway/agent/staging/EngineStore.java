package io.slipway.agent.staging;

import io.slipway.mesosapi.agent.VolumeCalls;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** The local volumes of a container engine. Thread-safe; every method blocks. */
public interface EngineStore {
    /** Empty if the engine has no local volume of this name. */
    Optional<VolumeCalls.EngineVolume> find(String name) throws IOException;

    /** Writes the content of one as a tar archive. */
    void export(String name, OutputStream tar) throws IOException;

    /** Deletes one with its data, if it exists. Fails while a container has it. */
    void delete(String name) throws IOException;
}
