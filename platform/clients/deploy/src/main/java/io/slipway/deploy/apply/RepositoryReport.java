package io.slipway.deploy.apply;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.Source;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Says after a run what is left to do for the repositories of a folder, and what would stop their builds. */
record RepositoryReport(SlipwayClient client, String url, Consumer<String> note, Consumer<String> warn) {

    /** @param source as it was written */
    void print(Source source) {
        Map<String, List<Declared>> teams = Repositories.byTeam(source);
        teams.forEach((team, repositories) -> {
            String jenkins = url.replaceFirst("/$", "") + "/service/" + team + "/jenkins/";
            note.accept("Jenkins is at " + jenkins + "; 'slipway secret get " + team
                    + "/jenkins/admin-password' shows the password of admin.");
            for (Declared one : repositories) {
                boolean gitea = one.json().get("forge").text("").equalsIgnoreCase("gitea");
                note.accept("It looks at " + one.json().get("url").text("") + " every 5 minutes. To build at once, add"
                        + " a webhook for pushes and pull requests there: " + jenkins
                        + (gitea ? "gitea-webhook/post" : "github-webhook/"));
            }
            asking(() -> client.jenkinsHealth(team + "/jenkins")
                    .get("warnings")
                    .texts()
                    .forEach(text -> warn.accept("the repository /" + team + "/" + text)));
        });
        if (!teams.isEmpty()) {
            asking(this::checkCluster);
        }
    }

    private void checkCluster() {
        if (client.images().registries().isEmpty()) {
            warn.accept("builds have no registry; add the package registry with security.teams and"
                    + " security.own-certificate, or give their template the variable REGISTRY");
        }
        if (client.nodes().list().stream().noneMatch(node -> node.attributes().containsKey("build-images"))) {
            warn.accept("no agent can build images; add 'buildah: true' to cluster.yaml, and run 'slipway install'");
        }
        if (!client.network().status().teams().equals("closed")) {
            warn.accept("teams are not closed, so previews and the builds of pull requests reach production over the"
                    + " network; 'slipway health --production' says how to close them");
        }
    }

    /** The folder is applied, so a question that fails is no failure of the run. */
    private void asking(Runnable question) {
        try {
            question.run();
        } catch (ClientException e) {
            warn.accept("cannot check the set-up of the repositories: " + e.getMessage());
        }
    }
}
