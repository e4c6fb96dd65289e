package io.slipway.agent.staging;

import io.slipway.mesosapi.agent.VolumeCalls;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** The local volumes of a container engine. Thread-safe; every method blocks. */
public interface EngineStore {
    /** Empty if the engine has no local volume of this name. */
    Optional<VolumeCalls.EngineVolume> find(String name) throws IOException;

    /** Reads a tar archive. */
    interface Reader {
        void read(InputStream tar) throws IOException;
    }

    /** Gives the content of one to a reader. */
    void export(String name, Reader reader) throws IOException;

    /** Deletes one with its data, if it exists. Fails while a container has it. */
    void delete(String name) throws IOException;
}
