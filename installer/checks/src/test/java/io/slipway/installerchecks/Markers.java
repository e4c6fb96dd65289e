package io.slipway.installerchecks;

import java.util.LinkedHashMap;
import java.util.Map;

/** Markers in the tasks of bank and of an admin and in the node's folders, and a command that looks for them. */
final class Markers {
    private final TwoTeams teams;

    /** Shell commands that succeed if they reach a marker, by its name. */
    private final Map<String, String> attempts = new LinkedHashMap<>();

    /** Bank is careless, and opens all its files to everybody. */
    Markers(TwoTeams teams) {
        this.teams = teams;
        TwoTeams.must(teams.admin(), "PUT", "/secrets/v1/secret/default/bank/key", "{'value':'marker'}");
        String script = "echo marker | tee m >data/m; chmod -R a+rX . data/ $(dirname $(realpath key));"
                + " echo $$ $(realpath m data/m key) >of-bank; sleep 3600; true";
        teams.run(teams.bank(), "/bank/db", """
                'cmd':'%s','secrets':{'s':{'source':'bank/key'}},'env':{'KEY':{'secret':'s'}},
                'container':{'type':'MESOS','volumes':[{'containerPath':'key','secret':'s'},
                  {'containerPath':'data','mode':'RW','persistent':{'size':1}}]}""".formatted(script));
        teams.run(teams.admin(), "/ops/tool", "'cmd':'echo marker >m; realpath m >of-admin; sleep 3600'");
        String[] bank = teams.file("of-bank").split(" ", -1);
        read("sandbox", bank[1]);
        read("volume", bank[2]);
        read("secret", bank[3]);
        read("environment", "/proc/" + bank[0] + "/environ");
        read("command-line", "/proc/" + bank[0] + "/cmdline");
        attempts.put("signal", "kill -0 " + bank[0]);
        read("sandbox-of-admin", teams.file("of-admin"));
        for (String folder : teams.machine().closed()) {
            teams.root("echo marker >%1$s/.m && chmod 644 %1$s/.m".formatted(folder));
            read(folder, folder + "/.m");
        }
    }

    private void read(String name, String file) {
        attempts.put(name, "grep -q marker " + file);
    }

    /** A shell command, without quotes, that notes its user and the markers that it reaches. */
    String probe(String way) {
        StringBuilder script = new StringBuilder("id -un; ");
        attempts.forEach((name, attempt) -> script.append(attempt + " && echo " + name + "; "));
        return "echo $({ " + script + "} 2>/dev/null) >$MESOS_SANDBOX/seen-" + way;
    }

    /** Waits for what the {@link #probe} has noted. */
    String seen(String way) {
        return teams.file("seen-" + way);
    }

    /** What it notes for root. */
    String all() {
        return "root " + String.join(" ", attempts.keySet());
    }
}
