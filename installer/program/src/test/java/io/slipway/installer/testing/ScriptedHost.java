package io.slipway.installer.testing;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Hosts;
import io.slipway.installer.host.Result;
import io.slipway.installer.inventory.HostSpec;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;

/** A machine with scripted responses, from which the installer's files can be removed. */
public final class ScriptedHost extends FakeHost {
    private volatile String facts;
    private volatile String installed = "";
    private volatile boolean cleared;
    private volatile String volumes = "";

    /** @param facts lines of {@code facts.sh}, before the default ones */
    public ScriptedHost(String name, String facts) {
        super(name);
        this.facts = facts;
    }

    /** Changes the facts. */
    public void facts(String other) {
        facts = other;
    }

    /** Sets the cluster that the host belongs to. */
    public void installed(String cluster) {
        installed = cluster;
    }

    /** Sets the lines of {@code volumes.sh}. */
    public void volumes(String lines) {
        volumes = lines;
    }

    /** Whether everything was removed. */
    public boolean isCleared() {
        return cleared;
    }

    /** These machines by name; all others are unreachable. */
    public static Fleet fleet(Map<String, ScriptedHost> machines) {
        return new Fleet(
                new Hosts() {
                    @Override
                    public Host open(HostSpec spec) {
                        ScriptedHost host = machines.get(spec.address());
                        if (host == null) {
                            throw new HostException(HostException.Kind.UNREACHABLE, "no SSH connection", "look");
                        }
                        return host;
                    }

                    @Override
                    public void close() {
                        // nothing to close
                    }
                },
                4);
    }

    @Override
    public Result run(String program, Duration timeout) {
        if (program.startsWith("others=")) {
            String own = installed.isEmpty() ? "" : "installed=" + installed + "\n";
            String java = facts.contains("java=") ? "" : "\njava=25 /usr/lib/jvm/java-25";
            return new Result(0, own + facts + java + "\nkernel=Linux 6.1.0\narch=x86_64\ndone=yes", "");
        }
        if (program.endsWith("installed_cluster")) {
            return new Result(0, installed + "\n", "");
        }
        if (program.contains("engine_volumes")) {
            return new Result(0, volumes, "");
        }
        if (program.contains("remove_all")) {
            boolean there = !installed.isEmpty();
            installed = "";
            cleared = true;
            return new Result(0, there ? "removed\n" : "nothing here\n", "");
        }
        return new Result(0, "", "");
    }

    @Override
    public Result send(String program, InputStream content, Duration timeout) {
        throw new UnsupportedOperationException("nothing is sent to it");
    }
}
