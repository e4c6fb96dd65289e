package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.pem.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * What the nodes of one service show each other: a password for PostgreSQL, and certificates of their own authority for
 * etcd and Patroni. The first node stores it as a secret. Each keeps a copy, so that it starts without the masters.
 */
record Identity(String password, SSLContext tls) {
    static final String AUTHORITY = "ca.pem";
    static final String CERTIFICATE = "node.pem";
    static final String KEY = "node.key";

    private static final String COPY = "identity.json";
    private static final String NEW_KEY = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -config openssl.cnf";
    /** The present folder must be that of the generated files. */
    static Identity obtain(NodeSettings node, Programs programs, ServiceSecrets secrets)
            throws IOException, GeneralSecurityException {
        String host = node.self().host();
        Files.writeString(node.file("openssl.cnf"), """
            [req]
            distinguished_name = name
            [name]
            [authority]
            basicConstraints = critical,CA:true
            keyUsage = critical,keyCertSign
            subjectKeyIdentifier = hash
            [node]
            extendedKeyUsage = serverAuth,clientAuth
            authorityKeyIdentifier = keyid
            subjectAltName = %s,IP:%s,IP:127.0.0.1,DNS:%s.marathon.l4lb.thisdcos.directory,DNS:%s
            """.formatted(
                        (host.matches("[0-9.]+") ? "IP:" : "DNS:") + host,
                        InetAddress.getByName(host).getHostAddress(),
                        node.service().replace("/", ""),
                        node.service().replaceFirst(".*/", "")));
        Path copy = node.volume().resolve(COPY);
        if (!Files.exists(copy)) {
            openssl(
                    programs,
                    "req -x509 -days 36500 -subj /CN=authority -extensions authority -keyout ca.key -out ca.pem "
                            + NEW_KEY);
            Json proposed = Json.object()
                    .with("password", ServiceSecrets.randomPassword())
                    .with("certificate", Files.readString(node.file(AUTHORITY)))
                    .with("key", Files.readString(node.file("ca.key")));
            WholeFile.replacePrivate(copy, secrets.internal(proposed.toString()));
        }
        Json shared = Json.parse(Files.readString(copy));
        WholeFile.replacePrivate(node.file(AUTHORITY), shared.get("certificate").text(""));
        WholeFile.replacePrivate(node.file("ca.key"), shared.get("key").text(""));
        openssl(programs, "req -new -subj /CN=" + node.name() + " -keyout node.key -out node.csr " + NEW_KEY);
        openssl(
                programs,
                "x509 -req -days 36500 -in node.csr -CA ca.pem -CAkey ca.key -CAcreateserial"
                        + " -extfile openssl.cnf -extensions node -out node.pem");
        return new Identity(shared.get("password").text(""), context(node));
    }

    /** Stores the secret again if it was deleted: new nodes need it. Clients get the certificate of the authority. */
    static void publish(NodeSettings node, ServiceSecrets secrets) throws IOException {
        secrets.set("internal", Files.readString(node.volume().resolve(COPY)));
        if (node.tls() != NodeSettings.Tls.OFF) {
            secrets.set("authority", Files.readString(node.file(AUTHORITY)));
        }
    }

    /** A node without data takes the identity that the service has at its next start. */
    static void forget(NodeSettings node) throws IOException {
        Files.deleteIfExists(node.volume().resolve(COPY));
    }

    private static void openssl(Programs programs, String arguments) {
        programs.run(("openssl " + arguments).split(" ", -1));
    }

    private static SSLContext context(NodeSettings node) throws IOException, GeneralSecurityException {
        X509Certificate own =
                Pem.certificates(Files.readString(node.file(CERTIFICATE))).get(0);
        char[] none = {};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, none);
        store.setCertificateEntry(
                "ca", Pem.certificates(Files.readString(node.file(AUTHORITY))).get(0));
        store.setKeyEntry("node", Pem.key(Files.readString(node.file(KEY)), own), none, new X509Certificate[] {own});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, none);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
