package io.slipway.cli.connection;

import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.HttpTransport;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.runtime.web.ServiceLogin;
import java.util.Optional;

/** Logs in at the port of a task, for commands that do not go through the front door. */
public final class TaskLogin {
    private TaskLogin() {}

    /** Adds the password of an app to requests, if it has one. The user must be allowed to read that secret. */
    public static HttpTransport add(SlipwayClient client, App app, HttpTransport task) {
        return Optional.ofNullable(app.labels().get(ServiceLabels.PASSWORD))
                .flatMap(name -> app.json().at("secrets", name, "source").text())
                .flatMap(client.secrets()::find)
                .<HttpTransport>map(password -> new AuthorizedTransport(task, ServiceLogin.header(password)))
                .orElse(task);
    }
}
