package io.slipway.certificates;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;

/** Creates keys, which are ECDSA on P-256, and checks them. Keys from other programs can also be RSA. */
final class Keys {

    private Keys() {}

    static KeyPair generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("ECDSA on P-256 is missing in this Java", e);
        }
    }

    /** The algorithm with which a key signs. @throws CertificateException if it is neither ECDSA nor RSA */
    static String signature(PrivateKey key) {
        return switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default ->
                throw new CertificateException("cannot sign with a key of the type " + key.getAlgorithm()
                        + "; use ECDSA or RSA keys for the cluster's authorities and nodes");
        };
    }

    static boolean isOurKind(PublicKey key) {
        return key instanceof ECPublicKey ec && ec.getParams().getOrder().bitLength() == 256;
    }

    /** Whether the keys are a pair. */
    static boolean match(PrivateKey key, PublicKey open) {
        try {
            byte[] text = {1, 2, 3};
            Signature signature = Signature.getInstance(signature(key));
            signature.initSign(key);
            signature.update(text);
            byte[] signed = signature.sign();
            signature.initVerify(open);
            signature.update(text);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
