package io.slipway.systemtests;

import java.util.Optional;

/**
 * One app of the Marathon API as a sequential object: it does not exist, or it has a value and a number of instances.
 */
final class AppModel implements Linearizability.Model<AppModel.App, AppModel.Request, AppModel.Answer> {
    /** The app when it does not exist. */
    static final App ABSENT = new App(false, "", 0);

    /**
     * The state.
     *
     * @param value from the last definition
     * @param instances the target number of instances
     */
    record App(boolean there, String value, int instances) {}

    /** The kind of a request. */
    enum Verb {
        /** POST: the app must not exist. */
        CREATE,
        /** PUT of the whole definition. */
        UPDATE,
        /** PUT of the number of instances: the app must exist. */
        SCALE,
        /** GET. */
        READ
    }

    /**
     * A request.
     *
     * @param value of the definition, for CREATE and UPDATE
     * @param instances for all but READ
     */
    record Request(Verb verb, String value, int instances) {}

    /**
     * A response.
     *
     * @param done whether the request succeeded; for a READ, whether the app exists
     * @param seen the result of a READ
     */
    record Answer(boolean done, App seen) {}

    @Override
    public App initial() {
        return ABSENT;
    }

    @Override
    public Optional<App> step(App app, Request request, Optional<Answer> answer) {
        if (request.verb() == Verb.READ) {
            return answer.isEmpty() || answer.get().seen().equals(app) ? Optional.of(app) : Optional.empty();
        }
        boolean possible = switch (request.verb()) {
            case CREATE -> !app.there();
            case SCALE -> app.there();
            default -> true;
        };
        if (answer.isPresent() && answer.get().done() != possible) {
            return Optional.empty();
        }
        if (!possible) {
            return Optional.of(app);
        }
        return Optional.of(
                request.verb() == Verb.SCALE
                        ? new App(true, app.value(), request.instances())
                        : new App(true, request.value(), request.instances()));
    }
}
