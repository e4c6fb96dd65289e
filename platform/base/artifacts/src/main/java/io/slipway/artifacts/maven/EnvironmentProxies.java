package io.slipway.artifacts.maven;

import io.slipway.runtime.web.Proxies;
import io.slipway.runtime.web.ProxyAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import org.eclipse.aether.repository.Proxy;
import org.eclipse.aether.repository.ProxySelector;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.util.repository.AuthenticationBuilder;
import org.jspecify.annotations.Nullable;

/** Adapts the JDK's proxy selector to the resolver's interface. */
final class EnvironmentProxies implements ProxySelector {
    private final Proxies proxies;

    EnvironmentProxies(Proxies proxies) {
        this.proxies = proxies;
    }

    @Override
    public @Nullable Proxy getProxy(RemoteRepository repository) {
        if (!repository.getProtocol().startsWith("http")) {
            return null;
        }
        URI uri = URI.create(repository.getUrl());
        Optional<ProxyAddress> known = proxies.ofVariables(uri);
        if (known.isPresent()) {
            ProxyAddress proxy = known.get();
            return new Proxy(
                    Proxy.TYPE_HTTP,
                    proxy.host(),
                    proxy.port(),
                    proxy.user().isEmpty()
                            ? null
                            : new AuthenticationBuilder()
                                    .addUsername(proxy.user())
                                    .addPassword(proxy.password())
                                    .build());
        }
        for (java.net.Proxy proxy : proxies.select(uri)) {
            if (proxy.type() == java.net.Proxy.Type.HTTP && proxy.address() instanceof InetSocketAddress address) {
                return new Proxy(Proxy.TYPE_HTTP, address.getHostString(), address.getPort());
            }
        }
        return null;
    }
}
