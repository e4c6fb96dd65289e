package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;

/** A command about the users of Kafka or PostgreSQL. */
abstract class UserCall extends PartCall {
    private static final String USER = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";

    UserCall(Context context) {
        super(context);
    }

    @Override
    final String notFound() {
        return notKafka("users");
    }

    /** The secret with a user's password, unless the command names another one. Its service may read it. */
    final String secret(String user) {
        return name().replaceFirst("^/", "") + "/users/" + user;
    }

    /** @throws CommandException if no user can have this name */
    static String checked(String user) {
        if (!user.matches(USER)) {
            throw CommandException.usage("'" + user + "' cannot be the name of a user: expected up to 64 letters,"
                    + " digits, dots, dashes and underscores");
        }
        return user;
    }
}
