package io.slipway.http.paths;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The definition of what a component of a master serves at the front door. Components create theirs with {@link #of},
 * {@link #serves}, {@link #followers} and {@link #measured}.
 *
 * @param name the component's name, for messages and documentation
 * @param prefixes the component handles all requests to these paths and below them; no slash at the end
 * @param paths the permissions of paths; the first match is used
 * @param followers how followers handle requests; the first match is used, and other requests are forwarded to the
 *     leader
 * @param routes the route names in metrics: a request has the longest of these paths that it equals or is below
 * @param shown what paths show to callers from whom other teams are hidden; the first match is used
 */
public record Component(
        String name,
        List<String> prefixes,
        List<ServedPath> paths,
        List<FollowerRule> followers,
        List<String> routes,
        List<ShownPath> shown) {
    /** Copies the lists. */
    public Component {
        prefixes = List.copyOf(prefixes);
        paths = List.copyOf(paths);
        followers = List.copyOf(followers);
        routes = List.copyOf(routes);
        shown = List.copyOf(shown);
    }

    /**
     * How a follower handles requests.
     *
     * @param methods upper case; empty for all
     * @param path matches the whole path of the request
     */
    public record FollowerRule(Set<String> methods, Pattern path, Follower does) {
        boolean fits(String method, String asked) {
            return (methods.isEmpty() || methods.contains(method))
                    && path.matcher(asked).matches();
        }
    }

    /**
     * A component that is measured by its prefixes. Without further definitions, only admins can use it, and followers
     * forward all requests to the leader.
     */
    public static Component of(String name, String... prefixes) {
        return new Component(name, List.of(prefixes), List.of(), List.of(), List.of(prefixes), List.of());
    }

    /**
     * A copy with the permission for a path.
     *
     * @param methods separated by spaces; empty for all. GET includes HEAD
     * @param path such as {@code /v2/apps/**}; see {@link ServedPath}
     * @param what a description for the documentation
     */
    public Component serves(String methods, String path, Need need, String what) {
        return new Component(
                name,
                prefixes,
                with(paths, new ServedPath(split(methods), path, need, what)),
                followers,
                routes,
                shown);
    }

    /**
     * A copy with paths that followers do not just forward to the leader.
     *
     * @param methods separated by spaces; empty for all
     * @param path a regular expression for the whole path
     */
    public Component followers(String methods, String path, Follower does) {
        return new Component(
                name,
                prefixes,
                paths,
                with(followers, new FollowerRule(split(methods), Pattern.compile(path), does)),
                routes,
                shown);
    }

    /** @param path matches the whole path of the request */
    public record ShownPath(Pattern path, Shows shows) {}

    /**
     * A copy with paths that stay readable for callers from whom other teams are hidden.
     *
     * @param path a regular expression for the whole path
     */
    public Component shows(String path, Shows shows) {
        return new Component(
                name, prefixes, paths, followers, routes, with(shown, new ShownPath(Pattern.compile(path), shows)));
    }

    /** A copy with other route names in metrics than its prefixes. */
    public Component measured(String... as) {
        return new Component(name, prefixes, paths, followers, List.of(as), shown);
    }

    private static Set<String> split(String methods) {
        return methods.isEmpty() ? Set.of() : Set.of(methods.split(" "));
    }

    private static <T> List<T> with(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }
}
