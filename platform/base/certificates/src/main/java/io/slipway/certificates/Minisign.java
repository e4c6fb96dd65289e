package io.slipway.certificates;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.crypto.digests.Blake2bDigest;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Verifies signatures of minisign.
 *
 * @see <a href="https://jedisct1.github.io/minisign/#signature-format">the formats</a>
 */
public final class Minisign {
    /** Keys and signatures begin with two letters for the algorithm, and eight bytes that name the key. */
    private static final int HEAD = 10;

    private static final String COMMENT = "trusted comment: ";

    private Minisign() {}

    /**
     * Whether the holder of a key has signed exactly this content.
     *
     * @param publicKey the second line of a {@code .pub} file
     * @param signatureFile the text of a {@code .minisig} file
     */
    public static boolean isSigned(byte[] content, String signatureFile, String publicKey) {
        List<String> lines = signatureFile.lines().toList();
        if (lines.size() < 4 || !lines.get(2).startsWith(COMMENT)) {
            return false;
        }
        byte[] key = decoded(publicKey);
        byte[] named = decoded(lines.get(1));
        if (key.length != HEAD + Ed25519.PUBLIC_KEY_SIZE || named.length != HEAD + Ed25519.SIGNATURE_SIZE) {
            return false;
        }
        byte[] signature = Arrays.copyOfRange(named, HEAD, named.length);
        byte[] comment = lines.get(2).substring(COMMENT.length()).getBytes(StandardCharsets.UTF_8);
        boolean hashed = named[1] == 'D'; // older versions of minisign sign the content itself
        return verifies(signature, key, hashed ? blake2b(content) : content)
                && verifies(decoded(lines.get(3)), key, org.bouncycastle.util.Arrays.concatenate(signature, comment));
    }

    private static boolean verifies(byte[] signature, byte[] key, byte[] message) {
        return signature.length == Ed25519.SIGNATURE_SIZE
                && Ed25519.verify(signature, 0, key, HEAD, message, 0, message.length);
    }

    private static byte[] blake2b(byte[] content) {
        Blake2bDigest digest = new Blake2bDigest();
        digest.update(content, 0, content.length);
        byte[] hash = new byte[digest.getDigestSize()];
        digest.doFinal(hash, 0);
        return hash;
    }

    /** Empty if it is not Base64. */
    private static byte[] decoded(String text) {
        try {
            return Base64.getDecoder().decode(text.strip());
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }
}
