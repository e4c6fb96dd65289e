package io.slipway.runtime.web;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a proxy in an environment variable: {@code [http://][user:password@]host[:port][/]}. The password can
 * have any characters, escaped with {@code %} or not: as in curl, it ends at the last {@code @}.
 *
 * @param host a name or address
 * @param port default 80
 * @param user empty if there is none
 * @param password the user's password
 */
public record ProxyAddress(String host, int port, String user, String password) {
    private static final Pattern FORM =
            Pattern.compile("(?:[a-zA-Z][a-zA-Z0-9+.-]*://)?(?:(.*)@)?(\\[[^\\]]+]|[^:/@]+)(?::([0-9]{1,5}))?/?");

    /** @throws IllegalArgumentException with the expected form, without the password */
    static ProxyAddress parse(String setting) {
        Matcher form = FORM.matcher(setting);
        if (!form.matches()) {
            throw new IllegalArgumentException("the proxy variable has the value "
                    + setting.substring(setting.lastIndexOf('@') + 1)
                    + ", expected http://host:port or http://user:password@host:port; correct or unset it");
        }
        String who = form.group(1) == null ? "" : form.group(1);
        int colon = who.indexOf(':');
        int port = form.group(3) == null ? 80 : Integer.parseInt(form.group(3));
        return new ProxyAddress(
                form.group(2),
                port,
                unescaped(colon < 0 ? who : who.substring(0, colon)),
                unescaped(colon < 0 ? "" : who.substring(colon + 1)));
    }

    private static String unescaped(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEscaped) {
            return text;
        }
    }

    Proxy proxy() {
        return new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(host, port));
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
