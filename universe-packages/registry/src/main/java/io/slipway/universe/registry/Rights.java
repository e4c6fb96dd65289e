package io.slipway.universe.registry;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a caller may do.
 *
 * @param pulls the paths below which it reads, each ending in a slash; the empty one stands for all
 * @param pushes the same for writing
 */
record Rights(String name, List<String> pulls, List<String> pushes) {
    static Rights all(String name) {
        return new Rights(name, List.of(""), List.of(""));
    }

    /** @param team empty for a task that belongs to no path */
    static Rights ofTasks(String team, String shared) {
        return new Rights(
                "a task of /" + team,
                Stream.of(team, shared)
                        .filter(path -> !path.isEmpty())
                        .map(path -> path + "/")
                        .toList(),
                List.of());
    }

    /** Any role in a team reads all its images, as it sees all its definitions. Developers write below their path. */
    static Rights ofAccount(Json whoami, String shared) {
        Set<String> pulls = new TreeSet<>();
        Set<String> pushes = new TreeSet<>();
        for (Json grant : whoami.get("grants").items()) {
            Optional<String> path = grant.get("path").text().map(text -> (text + "/").replaceFirst("^/+", ""));
            path.ifPresent(below -> pulls.add(below.substring(0, below.indexOf('/') + 1)));
            if (Set.of("admin", "operator", "owner", "developer")
                    .contains(grant.get("role").text(""))) {
                path.ifPresent(pushes::add);
            }
        }
        if (!pulls.isEmpty() && !shared.isEmpty()) {
            pulls.add(shared + "/");
        }
        return new Rights(whoami.get("uid").text(""), List.copyOf(pulls), List.copyOf(pushes));
    }

    /** The top-level names for which it has rights of their own, and not those for all. */
    Stream<String> topLevels() {
        return pulls.stream().filter(path -> !path.isEmpty()).map(path -> path.split("/", 2)[0]);
    }

    boolean mayPull(String repository) {
        return pulls.stream().anyMatch((repository + "/")::startsWith);
    }

    boolean mayPush(String repository) {
        return pushes.stream().anyMatch((repository + "/")::startsWith);
    }

    /** Empty if it is allowed. */
    Optional<String> refusal(String repository, boolean push) {
        if (push ? mayPush(repository) : mayPull(repository)) {
            return Optional.empty();
        }
        List<String> paths = push ? pushes : pulls;
        return Optional.of(name + " may not " + (push ? "push to " : "pull ") + repository
                + (paths.isEmpty() ? "" : ", only below " + String.join(" and ", paths))
                + "; that needs " + (push ? "the role developer" : "a role") + " for /"
                + repository.split("/", 2)[0]);
    }
}
