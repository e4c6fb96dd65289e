package io.slipway.installerchecks;

import io.slipway.testing.Commands;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The shell of someone who is logged in to an installed cluster. */
record Workstation(Path folder, UserDoor door) {
    static Workstation ofAdmin(Installer installer, TestHost master) {
        Workstation admin = new Workstation(installer.folder(), UserDoor.logIn(installer, master));
        admin.run("slipway cluster add test $SLIPWAY_URL --ca " + installer.state("ca/ca.pem"));
        return admin;
    }

    /** Creates a team with one developer. */
    Workstation ofNewDeveloper(String team) {
        UserDoor developer = TwoTeams.developer(door, "ann");
        run("slipway team create " + team + " --developer ann");
        return new Workstation(folder, developer);
    }

    /** The hosts have no access to the internet. */
    void importPackages(String packages) {
        run("slipway bundle create --java-source none --packages %s -o %2$s && slipway bundle import %2$s"
                .formatted(packages, folder.resolve("packages.bundle")));
    }

    String run(String script) {
        return attempt(script).orFail();
    }

    Commands.Outcome attempt(String script) {
        Map<String, String> variables = new HashMap<>(door.variables());
        variables.put("SLIPWAY_CONFIG", folder.resolve("client").toString());
        variables.put("PATH", Release.unpacked() + "/bin:" + System.getenv("PATH"));
        return Commands.attempt(List.of("sh", "-c", script), "", variables);
    }
}
