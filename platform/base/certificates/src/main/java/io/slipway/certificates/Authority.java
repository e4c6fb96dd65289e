package io.slipway.certificates;

import io.slipway.runtime.time.Clock;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A certificate authority: a certificate and the key that signs others. Thread-safe.
 *
 * @param certificate its own certificate
 * @param key its private key
 */
record Authority(X509Certificate certificate, PrivateKey key) {
    /**
     * Certificates are valid from this time ago, for machines whose clocks are behind; less if they have a short
     * validity.
     */
    private static final Duration BACK = Duration.ofHours(1);

    private static final int BACK_SHARE = 10;

    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Reads {@code <name>.pem} and {@code <name>.key}. */
    static Authority load(Path folder, String name) {
        Path file = folder.resolve(name + ".pem");
        Path keyFile = folder.resolve(name + ".key");
        X509Certificate certificate = KeyFiles.certificate(file);
        Authority read = new Authority(certificate, KeyFiles.key(keyFile, certificate));
        if (!Keys.match(read.key, read.certificate.getPublicKey())) {
            throw new CertificateException(keyFile + " is not the key of " + file + "; use the matching pair");
        }
        return read;
    }

    /** Creates a root, which signs itself and the authorities for nodes. */
    static Authority root(String cluster, Duration validity, Clock clock) {
        KeyPair pair = Keys.generate();
        X500Name name = Names.subject(cluster, "Slipway cluster CA");
        return new Authority(
                authority(name, pair.getPrivate(), null, name, pair, null, validity, clock.now()), pair.getPrivate());
    }

    /** Creates a certificate that signs only itself, for servers and clients that share its key. */
    static Authority shared(String name, Duration validity, Clock clock) {
        KeyPair pair = Keys.generate();
        X500Name subject = new X500Name("CN=" + name);
        var builder = builder(
                subject, subject, pair.getPublic(), clock.now(), clock.now().plus(validity));
        try {
            return new Authority(sign(builder, pair.getPrivate()), pair.getPrivate());
        } catch (GeneralSecurityException e) {
            throw new CertificateException("cannot create the certificate of " + name + ": " + e.getMessage(), e);
        }
    }

    /**
     * Creates an authority that is signed by this one.
     *
     * @param role the role of the nodes whose certificates it issues
     */
    Authority below(String cluster, String name, Subject.Role role, Duration validity, Clock clock) {
        KeyPair pair = Keys.generate();
        X500Name subject = Names.subject(cluster, name);
        return new Authority(
                authority(issuer(), key, certificate, subject, pair, role, validity, clock.now()), pair.getPrivate());
    }

    private X500Name issuer() {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    private static X509Certificate authority(
            X500Name issuer,
            PrivateKey key,
            @Nullable X509Certificate above,
            X500Name subject,
            KeyPair pair,
            Subject.@Nullable Role role,
            Duration validity,
            Instant now) {
        Instant end = above == null
                ? now.plus(validity)
                : earlier(now.plus(validity), above.getNotAfter().toInstant());
        var builder = builder(issuer, subject, pair.getPublic(), now, end);
        try {
            JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(role == null ? 1 : 0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(pair.getPublic()));
            if (above != null) {
                builder.addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        ids.createAuthorityKeyIdentifier(above.getPublicKey()));
            }
            if (role != null) {
                builder.addExtension(Extension.extendedKeyUsage, false, role.purposes());
            }
            return sign(builder, key);
        } catch (CertIOException | GeneralSecurityException e) {
            throw new CertificateException("cannot create the certificate of an authority: " + e.getMessage(), e);
        }
    }

    /** Issues the certificate of a node; returns it with this authority's own. */
    List<X509Certificate> issue(PublicKey open, Subject node, Duration validity, Clock clock) {
        return issue(
                open,
                Names.subject(node.cluster(), node.name()),
                Names.alternative(node),
                node.role(),
                validity,
                clock);
    }

    /** Issues a master's certificate again, for the same key and names. */
    List<X509Certificate> renew(X509Certificate old, Duration validity, Clock clock) {
        try {
            old.verify(certificate.getPublicKey());
            JcaX509CertificateHolder read = new JcaX509CertificateHolder(old);
            GeneralNames names = GeneralNames.fromExtensions(read.getExtensions(), Extension.subjectAlternativeName);
            if (names == null) {
                throw new CertificateException("the certificate has no subject alternative names");
            }
            return issue(old.getPublicKey(), read.getSubject(), names, Subject.Role.MASTER, validity, clock);
        } catch (GeneralSecurityException e) {
            throw new CertificateException("the certificate was not issued by '" + this + "'", e);
        }
    }

    private List<X509Certificate> issue(
            PublicKey open, X500Name subject, GeneralNames names, Subject.Role role, Duration validity, Clock clock) {
        Instant now = clock.now();
        Instant end = earlier(now.plus(validity), certificate.getNotAfter().toInstant());
        var builder = builder(issuer(), subject, open, now, end);
        try {
            JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(Extension.extendedKeyUsage, false, role.purposes());
            builder.addExtension(Extension.subjectAlternativeName, false, names);
            builder.addExtension(Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(open));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    ids.createAuthorityKeyIdentifier(certificate.getPublicKey()));
            return List.of(sign(builder, key), certificate);
        } catch (CertIOException | GeneralSecurityException e) {
            throw new CertificateException(
                    "cannot create the certificate of " + role.word() + " '" + subject + "': " + e.getMessage(), e);
        }
    }

    private static JcaX509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, PublicKey open, Instant now, Instant end) {
        if (!end.isAfter(now)) {
            throw new CertificateException("the authority's own certificate expired at " + end
                    + ", so it cannot issue others; create new authorities for the cluster");
        }
        Duration share = Duration.between(now, end).dividedBy(BACK_SHARE);
        Instant begin = now.minus(share.compareTo(BACK) < 0 ? share : BACK);
        BigInteger serial = new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS);
        return new JcaX509v3CertificateBuilder(issuer, serial, Date.from(begin), Date.from(end), subject, open);
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static X509Certificate sign(JcaX509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(Keys.signature(key)).build(key)));
        } catch (OperatorCreationException e) {
            throw new CertificateException("a certificate could not be signed: " + e.getMessage(), e);
        }
    }

    /** The cluster id, from the organisation in its subject. */
    String cluster() {
        try {
            X500Name subject = new JcaX509CertificateHolder(certificate).getSubject();
            return Names.organisation(subject);
        } catch (GeneralSecurityException e) {
            throw new CertificateException("cannot read the authority's certificate: " + e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}
