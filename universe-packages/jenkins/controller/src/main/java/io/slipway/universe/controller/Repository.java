package io.slipway.universe.controller;

import io.slipway.client.json.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A repository that gets a multibranch job.
 *
 * @param server the address of its forge, without a slash at the end
 * @param previews how the paths of its previews begin
 */
record Repository(
        String job,
        boolean gitea,
        String server,
        String owner,
        String name,
        String branch,
        boolean forks,
        String previews) {

    private static final Pattern TEXT = Pattern.compile(
            "([a-z0-9-]+),(gitea|github),(https?://[^,]+)/([^/,]+)/([^/,]+),([^,]+),(true|false),([^,]+)");

    private static final String GITHUB = "https://github.com";

    /** Reads one word of {@code JENKINS_REPOSITORIES}. */
    static Repository parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new ControllerException(
                    "the repository '" + text + "': expected NAME,FORGE,URL,BRANCH,FORKS,PREVIEWS");
        }
        return new Repository(
                parts.group(1),
                parts.group(2).equals("gitea"),
                parts.group(3),
                parts.group(4),
                parts.group(5).replaceFirst("\\.git$", ""),
                parts.group(6),
                parts.group(7).equals("true"),
                parts.group(8));
    }

    private String api() {
        return server.equals(GITHUB) ? "https://api.github.com" : server + (gitea ? "/api/v1" : "/api/v3");
    }

    /** For the start script. It has the file of the token, and not its value. */
    Json json(Path sandbox) {
        return Json.object()
                .with("job", job)
                .with("gitea", gitea)
                .with("server", server)
                .with("api", api())
                .with("owner", owner)
                .with("name", name)
                .with("branch", branch)
                .with("forks", forks)
                .with("previews", previews)
                .with("token", sandbox.resolve("forge-" + job).toString());
    }

    /** Configuration as code with the servers of repositories. JSON is also YAML. */
    static String servers(List<Repository> all) {
        List<Json> gitea = all.stream()
                .filter(Repository::gitea)
                .map(one -> Json.object().with("displayName", one.server).with("serverUrl", one.server))
                .distinct()
                .toList();
        List<Json> github = all.stream()
                .filter(one -> !one.gitea && !one.server.equals(GITHUB))
                .map(one -> Json.object().with("name", one.server).with("apiUri", one.api()))
                .distinct()
                .toList();
        Json servers = Json.object()
                .with("giteaServers", listed("servers", gitea))
                .with("gitHubConfiguration", listed("endpoints", github));
        return Json.object().with("unclassified", servers).pretty();
    }

    /** An empty list would delete the servers that people have added. */
    private static Json listed(String field, List<Json> items) {
        return items.isEmpty() ? Json.MISSING : Json.object().with(field, Json.array(items));
    }
}
