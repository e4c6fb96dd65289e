package io.slipway.cli.connection;

import io.slipway.backups.file.BackupException;
import io.slipway.cli.command.CommandErrors;
import io.slipway.cli.command.CommandException;
import io.slipway.client.ClientException;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.watch.RequestErrors;
import io.slipway.runtime.text.TextException;
import java.util.function.Supplier;

/** Error messages for the user, with what to do next. */
public final class ErrorMessages {
    private ErrorMessages() {}

    /**
     * The message for a failed command; several lines if there are details.
     *
     * @param url gives the URL of the cluster; only called if a request to it failed
     */
    public static String of(Throwable failure, Supplier<String> url) {
        if (failure instanceof ClientException request) {
            return RequestErrors.of(request, url.get());
        }
        return failure instanceof CommandException
                        || failure instanceof DeployException
                        || failure instanceof BackupException
                        || failure instanceof TextException
                ? String.valueOf(failure.getMessage())
                : CommandErrors.internal(failure);
    }
}
