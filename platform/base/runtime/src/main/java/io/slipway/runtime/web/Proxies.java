package io.slipway.runtime.web;

import java.io.IOException;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Selects the proxy for an address: first by the JVM's properties ({@code http.proxyHost} etc.), then by the variables
 * {@code http_proxy}, {@code https_proxy}, {@code all_proxy} and {@code no_proxy} of command-line tools. Loopback
 * addresses never use a proxy. Immutable.
 */
public final class Proxies extends ProxySelector {
    private static final List<Proxy> DIRECT = List.of(Proxy.NO_PROXY);

    private final Map<String, String> environment;
    private final @Nullable ProxySelector jvm;

    /**
     * @param environment the process's variables
     * @param jvm the JVM's own selector; null if there is none
     */
    public Proxies(Map<String, String> environment, @Nullable ProxySelector jvm) {
        this.environment = Map.copyOf(environment);
        this.jvm = jvm;
    }

    /** The proxies of this process. */
    public static Proxies ofProcess() {
        return new Proxies(System.getenv(), ProxySelector.getDefault());
    }

    @Override
    public List<Proxy> select(URI uri) {
        String host = uri.getHost() == null ? "" : uri.getHost().toLowerCase(Locale.ROOT);
        if (isLoopback(host)) {
            return DIRECT;
        }
        List<Proxy> chosen = jvm == null ? DIRECT : jvm.select(uri);
        if (chosen.stream().anyMatch(proxy -> proxy.type() != Proxy.Type.DIRECT) || excluded(host)) {
            return chosen;
        }
        return ofVariables(uri).map(proxy -> List.of(proxy.proxy())).orElse(DIRECT);
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
    }

    private boolean excluded(String host) {
        String list = variable("no_proxy");
        return list != null && new NoProxy(list).names(host);
    }

    /** The proxy from the variables for an address, with its password; empty if there is none or another is used. */
    public Optional<ProxyAddress> ofVariables(URI uri) {
        String host = uri.getHost() == null ? "" : uri.getHost().toLowerCase(Locale.ROOT);
        if (isLoopback(host) || excluded(host)) {
            return Optional.empty();
        }
        List<Proxy> own = jvm == null ? DIRECT : jvm.select(uri);
        if (own.stream().anyMatch(proxy -> proxy.type() != Proxy.Type.DIRECT)) {
            return Optional.empty();
        }
        String setting = variable((uri.getScheme() + "_proxy").toLowerCase(Locale.ROOT));
        setting = setting == null ? variable("all_proxy") : setting;
        return Optional.ofNullable(setting).map(ProxyAddress::parse);
    }

    /** The password of the proxy for an address, for libraries with their own client; servers never get it. */
    public Optional<Authenticator> authenticator(URI uri) {
        return ofVariables(uri).filter(proxy -> !proxy.user().isEmpty()).map(proxy -> new Authenticator() {
            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                return getRequestorType() == RequestorType.PROXY
                        ? new PasswordAuthentication(
                                proxy.user(), proxy.password().toCharArray())
                        : null;
            }
        });
    }

    private @Nullable String variable(String name) {
        String value = environment.getOrDefault(name, environment.get(name.toUpperCase(Locale.ROOT)));
        return value == null || value.isBlank() ? null : value.strip();
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        // The download reports the failure and retries.
    }
}
