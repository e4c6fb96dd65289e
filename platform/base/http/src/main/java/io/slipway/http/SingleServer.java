package io.slipway.http;

import java.net.URI;
import java.util.Optional;

/** A single server without alternatives. */
final class SingleServer implements Servers, Servers.Attempt {
    private final URI server;
    private boolean tried;

    SingleServer(URI server) {
        this.server = server;
    }

    @Override
    public Optional<Attempt> next() {
        if (tried) {
            return Optional.empty();
        }
        tried = true;
        return Optional.of(this);
    }

    @Override
    public URI server() {
        return server;
    }

    @Override
    public void answered(int status) {}

    @Override
    public void failed() {}

    @Override
    public void ended() {}
}
