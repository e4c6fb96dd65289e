package io.slipway.installerchecks;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import java.nio.file.Path;
import java.util.List;

/** A host with a kernel of its own, run by the emulator of the full check. It ends with the engine of its site. */
final class EmulatedHost extends TestHost {
    private final DockerEngine engine;
    private final String setup;

    EmulatedHost(DockerEngine engine, String name, String prefix, Path key) {
        super(engine, name, prefix + "42", key);
        this.engine = engine;
        this.setup = "set -e; folder=%s; . '%s'; net=%s; bridge=hosts; host=%s; number=([$host]=42); "
                .formatted(
                        key.getParent(),
                        Checkout.path("installer/full-check/emulator"),
                        prefix.replaceFirst("\\.$", ""),
                        name);
    }

    private String emulator(String commands, String input) {
        return Commands.run(
                List.of(
                        "nsenter",
                        "-t",
                        String.valueOf(engine.pid()),
                        "--net",
                        "--pid",
                        "--mount",
                        "bash",
                        "-c",
                        setup + commands),
                input);
    }

    void boot(Path root) {
        emulator("base_disk '" + root + "'", "");
        powerOn();
    }

    @Override
    String root(String command) {
        return script("{\n" + command + "\n} </dev/null\n");
    }

    @Override
    String script(String text) {
        return emulator("over $host sudo sh", text);
    }

    /** Its disk does not keep what it has not written. */
    @Override
    void powerOff() {
        emulator("over $host sync; power_off $host; rm -f /run/ssh-$host", "");
    }

    @Override
    void powerOn() {
        emulator("power_on $host 3072 2; until is_up $host; do sleep 5; done", "");
    }
}
