package io.slipway.certificates;

import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.pem.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/**
 * A node's request for a certificate (PKCS #10, RFC 2986), signed with the node's key, which never leaves the node.
 * Immutable.
 *
 * <p>The authority decides about the content of the certificate, not the request.
 */
public final class CertificateRequest {
    private static final String LABEL = "CERTIFICATE REQUEST";
    private static final int TEXT_MAX = 64 * 1024;

    private final JcaPKCS10CertificationRequest request;
    private final String pem;

    private CertificateRequest(JcaPKCS10CertificationRequest request, String pem) {
        this.request = request;
        this.pem = pem;
    }

    /**
     * A request with its private key.
     *
     * @param request to send
     * @param key to keep
     */
    public record WithKey(CertificateRequest request, PrivateKey key) {
        /** The key as the file {@code node.key}. */
        public TlsFiles keyFile() {
            return new TlsFiles(List.of(new TlsFiles.Entry(TlsFiles.NODE_KEY, KeyFiles.text(key), true)));
        }

        @Override
        public String toString() {
            return "(secret)";
        }
    }

    /**
     * Creates a key and a request for an agent.
     *
     * @param hosts the names and addresses at which masters reach it
     */
    public static WithKey create(String cluster, String name, List<String> hosts) {
        KeyPair pair = Keys.generate();
        return new WithKey(create(pair, cluster, name, hosts), pair.getPrivate());
    }

    /**
     * Creates a request for an agent that already has a key.
     *
     * @param folder contains {@code node.key}, and {@code node.pem} for that key
     */
    public static CertificateRequest renewal(Path folder, String cluster, String name, List<String> hosts) {
        X509Certificate certificate = KeyFiles.certificate(folder.resolve(TlsFiles.NODE));
        PrivateKey key = KeyFiles.key(folder.resolve(TlsFiles.NODE_KEY), certificate);
        return create(new KeyPair(certificate.getPublicKey(), key), cluster, name, hosts);
    }

    private static CertificateRequest create(KeyPair pair, String cluster, String name, List<String> hosts) {
        try {
            var builder = new JcaPKCS10CertificationRequestBuilder(Names.subject(cluster, name), pair.getPublic());
            Extension names = Extension.create(
                    Extension.subjectAlternativeName,
                    false,
                    Names.alternative(new Subject(Subject.Role.AGENT, cluster, name, hosts)));
            builder.addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, new Extensions(names));
            byte[] encoded = builder.build(
                            new JcaContentSignerBuilder(Keys.signature(pair.getPrivate())).build(pair.getPrivate()))
                    .getEncoded();
            return new CertificateRequest(new JcaPKCS10CertificationRequest(encoded), Pem.block(LABEL, encoded));
        } catch (IOException | OperatorCreationException e) {
            throw new CertificateException("cannot create a request for a certificate: " + e.getMessage(), e);
        }
    }

    /**
     * Parses a request in PEM.
     *
     * @throws CertificateException if it is invalid, has another type of key, or is not signed with its key
     */
    public static CertificateRequest read(String pem) {
        if (pem.length() > TEXT_MAX) {
            throw new CertificateException(
                    "the request has " + pem.length() + " characters; expected one request in PEM");
        }
        try {
            List<byte[]> blocks = Pem.blocks(pem, LABEL);
            if (blocks.isEmpty()) {
                throw new CertificateException("the request holds no '" + LABEL + "' in PEM");
            }
            byte[] encoded = blocks.get(0);
            JcaPKCS10CertificationRequest request = new JcaPKCS10CertificationRequest(encoded);
            if (!Keys.isOurKind(request.getPublicKey())) {
                throw new CertificateException("the request must have an ECDSA key on P-256");
            }
            if (!request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(request.getPublicKey()))) {
                throw new CertificateException("the request is not signed with its key");
            }
            return new CertificateRequest(request, Pem.block(LABEL, encoded));
        } catch (IOException | PKCSException | OperatorCreationException | GeneralSecurityException e) {
            throw new CertificateException("cannot read the request: " + e.getMessage(), e);
        } catch (IllegalArgumentException | ClassCastException | IllegalStateException e) {
            throw new CertificateException("cannot read the request", e);
        }
    }

    /** The request in PEM. */
    public String pem() {
        return pem;
    }

    /** The requested host names and addresses. */
    public List<String> hosts() {
        return Names.hosts(names());
    }

    /** The requested identities, URIs {@code slipway://<cluster>/<role>/<name>}. */
    public List<String> identities() {
        return Names.identities(names());
    }

    /** The SHA-256 of its public key in lower-case hexadecimal. */
    public String keyFingerprint() {
        return Sha256.of(publicKey().getEncoded());
    }

    private GeneralNames names() {
        Extensions extensions = request.getRequestedExtensions();
        GeneralNames names =
                extensions == null ? null : GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
        return names == null ? new GeneralNames(new GeneralName[0]) : names;
    }

    PublicKey publicKey() {
        try {
            return request.getPublicKey();
        } catch (GeneralSecurityException e) {
            throw new CertificateException("cannot read the request's key", e);
        }
    }
}
