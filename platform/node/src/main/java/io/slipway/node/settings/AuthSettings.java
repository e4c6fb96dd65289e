package io.slipway.node.settings;

import io.slipway.access.AuthConfig;
import io.slipway.access.passwords.Passwords;
import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.Directory;
import io.slipway.access.users.User;
import io.slipway.http.BearerToken;
import io.slipway.http.tls.TlsFolder;
import io.slipway.node.process.Distribution;
import io.slipway.node.process.Home;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.config.Values;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import io.slipway.settings.MasterKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** The settings of a master about logins. */
final class AuthSettings {
    private static final int BYTES_MAX = 1024;
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{100,}={0,2}");

    private AuthSettings() {}

    /**
     * Reads them and adds everything that is wrong to {@code problems}.
     *
     * @param address the hostname of this master, as clients reach it
     * @param tls the files for TLS, if it is on
     */
    static AuthConfig of(
            Values values,
            String address,
            Optional<BearerToken> joinToken,
            Optional<TlsSettings> tls,
            Problems problems) {
        boolean on = values.get(MasterKeys.AUTH).orElse(tls.isPresent());
        Optional<Directory.First> first = values.get(MasterKeys.INITIAL_ADMIN).flatMap(file -> first(file, problems));
        AuthConfig config =
                AuthConfig.of(on, Distribution.VERSION, address, joinToken).withFirst(on ? first : Optional.empty());
        return tls.map(files -> config.withTls(() -> authority(files.folder().resolve(TlsFolder.CA))))
                .orElse(config);
    }

    /** The cluster's root certificate, which clients can download; empty while it cannot be read. */
    private static Optional<String> authority(Path file) {
        try {
            return Optional.of(Files.readString(file, StandardCharsets.US_ASCII));
        } catch (IOException e) {
            // Not a field: settings are read before logging is configured.
            LoggerFactory.getLogger(AuthSettings.class)
                    .warn(
                            "the cluster's root certificate cannot be read, so clients cannot download it: {}",
                            Home.describe(e));
            return Optional.empty();
        }
    }

    /** The first admin; the file can be deleted after the first start. */
    private static Optional<Directory.First> first(Path file, Problems problems) {
        String text;
        try {
            if (Files.size(file) > BYTES_MAX) {
                problems.add("initial-admin-file = " + file + ": expected one line UID:HASH, got a longer file");
                return Optional.empty();
            }
            text = new TextReader().read(file).text().strip();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (TextException e) {
            problems.add("initial-admin-file = " + e.getMessage());
            return Optional.empty();
        } catch (IOException e) {
            problems.add("initial-admin-file = " + file + " cannot be read: " + Home.describe(e));
            return Optional.empty();
        }
        return parsed(text, file, problems);
    }

    private static Optional<Directory.First> parsed(String text, Path file, Problems problems) {
        String[] parts = text.split("[:\\s]+", 2);
        boolean hash = parts.length == 2 && Passwords.isHash(parts[1]);
        boolean key = parts.length == 2 && KEY.matcher(parts[1]).matches();
        if (!hash && !key) {
            problems.add("initial-admin-file = " + file + ": expected one line UID:HASH with a bcrypt hash such as"
                    + " admin:$2y$11$..., of cost 4 to 15; 'htpasswd -nBC 11 admin' prints one. Or UID:KEY with a"
                    + " service account's public RSA key, the base64 text of 'openssl rsa -in key.pem -pubout' in one"
                    + " line");
            return Optional.empty();
        }
        try {
            User.check(parts[0], "");
            return Optional.of(
                    hash
                            ? Directory.First.person(parts[0], parts[1])
                            : Directory.First.service(parts[0], pem(parts[1])));
        } catch (AuthError e) {
            problems.add("initial-admin-file = " + file + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    /** @throws AuthError when it is not an RSA key, or too short */
    private static String pem(String base64) {
        String pem = "-----BEGIN PUBLIC KEY-----\n" + base64 + "\n-----END PUBLIC KEY-----\n";
        Tokens.publicKey(pem);
        return pem;
    }
}
