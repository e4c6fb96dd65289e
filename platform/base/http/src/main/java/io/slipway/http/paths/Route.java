package io.slipway.http.paths;

import io.slipway.http.PathTemplate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All that is known about one route of the front door. Routing, permissions, the behaviour of followers, the reference
 * of permissions and the OpenAPI description follow from it.
 *
 * @param name the id of its operation in OpenAPI; empty for {@link #passed} routes
 * @param methods upper case; empty for all. GET includes HEAD
 * @param exclusive false if other methods at its path belong to a less specific route
 * @param what a description for the documentation
 * @param request the front door warns of fields that its record does not have
 * @param answers by their status, without errors
 */
public record Route(
        String name,
        Set<String> methods,
        PathTemplate template,
        boolean exclusive,
        Need need,
        Target target,
        Follower follower,
        Shows shows,
        String what,
        List<Parameter> query,
        Body request,
        Map<Integer, Body> answers) {
    /** Begins a route that gets its handler by {@link Builder#by}. */
    public static Builder of(String name, String method, String template, Need need, String what) {
        return new Builder(name, Set.of(method), template, need, what);
    }

    /**
     * Begins a route for paths that a component routes itself: those of other systems' APIs, and of other servers.
     *
     * @param methods separated by spaces; empty for all
     */
    public static Builder passed(String methods, String template, Need need, String what) {
        return new Builder("", methods.isEmpty() ? Set.of() : Set.of(methods.split(" ")), template, need, what);
    }

    boolean has(String method) {
        return methods.isEmpty() || methods.contains(method) || (method.equals("HEAD") && methods.contains("GET"));
    }

    /** Collects the parts of a route. */
    public static final class Builder {
        private final String name;
        private final Set<String> methods;
        private final String template;
        private final Need need;
        private final String what;
        private final List<Parameter> query = new ArrayList<>();
        private final Map<Integer, Body> answers = new HashMap<>();
        private Body request = Body.NONE;
        private Follower follower = Follower.ASK;
        private Shows shows = Shows.NOTHING;
        private boolean exclusive = true;
        private @Nullable Target target;

        private Builder(String name, Set<String> methods, String template, Need need, String what) {
            this.name = name;
            this.methods = methods;
            this.template = template;
            this.need = Objects.requireNonNull(need, () -> template + " has no permission");
            this.what = what;
        }

        /** Sets what its permission is checked for. */
        public Builder about(Target finder) {
            target = finder;
            return this;
        }

        /** Sets what a follower does instead of forwarding it to the leader. */
        public Builder follower(Follower rule) {
            follower = rule;
            return this;
        }

        /** Keeps it readable for callers from whom other teams are hidden. */
        public Builder shows(Shows shown) {
            shows = shown;
            return this;
        }

        /** Leaves other methods at its path to a less specific route. */
        public Builder sharesPath() {
            exclusive = false;
            return this;
        }

        /** Adds parameters of the query. */
        public Builder query(Parameter... parameters) {
            query.addAll(List.of(parameters));
            return this;
        }

        /** Sets the record in its request. */
        public Builder reads(Class<? extends Record> type) {
            request = new Body(type, "");
            return this;
        }

        /** Sets the {@link Body#shape} of its request. Its handler has to report unknown fields. */
        public Builder reads(String shape) {
            request = new Body(null, shape);
            return this;
        }

        /** Adds an answer with a record. */
        public Builder returns(int status, Class<?> type) {
            answers.put(status, new Body(type, ""));
            return this;
        }

        /** Adds an answer with a {@link Body#shape}. */
        public Builder returns(int status, String shape) {
            answers.put(status, new Body(null, shape));
            return this;
        }

        /** Adds an answer without content. */
        public Builder returns(int status) {
            return returns(status, "");
        }

        /** Completes the route with its handler. */
        public <A> Routes.Handled<A> by(Routes.Action<A> action) {
            return new Routes.Handled<>(build(), action);
        }

        /** @throws IllegalArgumentException if its permission needs a target and it has none, or the reverse */
        public Route build() {
            if (need.hasTarget() == (target == null)) {
                throw new IllegalArgumentException(template + ": the permission " + need
                        + (target == null ? " needs a target; add about(...)" : " does not check a target"));
            }
            return new Route(
                    name,
                    methods,
                    PathTemplate.parse(template),
                    exclusive,
                    need,
                    target == null ? Target.ROOT : target,
                    follower,
                    shows,
                    what,
                    List.copyOf(query),
                    request,
                    Map.copyOf(answers));
        }
    }
}
