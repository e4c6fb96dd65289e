package io.slipway.node;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyPairGeneratorSpi;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Makes the RSA keys of this module's tests from known primes. Each new cluster needs a key for its tokens, and the
 * search for its primes takes longer than all the rest of its start. The keys are valid and differ from each other, but
 * are not secret. JUnit finds this extension by itself.
 */
public final class QuickRsaKeys implements BeforeAllCallback {
    private static final int BITS = 2048;

    /** Prime {@code i} is {@code (48 + i) * 2^1018} plus this. */
    private static final int[] OFFSETS = {
        1037, 45, 197, 2435, 1125, 1065, 287, 277, 309, 919, 55, 915, 1627, 7, 1875, 1117
    };

    private static final AtomicInteger MADE = new AtomicInteger();

    @Override
    public void beforeAll(ExtensionContext context) {
        Security.insertProviderAt(new KnownPrimes(), 1); // does nothing the second time
    }

    private static final class KnownPrimes extends Provider {
        private static final long serialVersionUID = 1;

        KnownPrimes() {
            super("KnownPrimes", "1", "RSA keys for tests");
            putService(new Service(this, "KeyPairGenerator", "RSA", Generator.class.getName(), null, null) {
                @Override
                public Object newInstance(Object parameter) {
                    return new Generator();
                }
            });
        }
    }

    /** Leaves other sizes to the JDK, and all further keys once each pair of primes has been used. */
    private static final class Generator extends KeyPairGeneratorSpi {
        private int bits = BITS;

        @Override
        public void initialize(int size, SecureRandom random) {
            bits = size;
        }

        @Override
        public KeyPair generateKeyPair() {
            int half = OFFSETS.length / 2;
            int number = MADE.getAndIncrement();
            try {
                if (bits == BITS && number < half * half) {
                    return of(prime(half + number / half), prime(number % half));
                }
                KeyPairGenerator real = KeyPairGenerator.getInstance("RSA", "SunRsaSign");
                real.initialize(bits);
                return real.generateKeyPair();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every JDK has RSA", e);
            }
        }
    }

    private static BigInteger prime(int index) {
        return BigInteger.valueOf(48L + index).shiftLeft(1018).add(BigInteger.valueOf(OFFSETS[index]));
    }

    private static KeyPair of(BigInteger p, BigInteger q) throws GeneralSecurityException {
        BigInteger modulus = p.multiply(q);
        BigInteger belowP = p.subtract(BigInteger.ONE);
        BigInteger belowQ = q.subtract(BigInteger.ONE);
        BigInteger e = RSAKeyGenParameterSpec.F4;
        BigInteger d = e.modInverse(belowP.multiply(belowQ));
        KeyFactory keys = KeyFactory.getInstance("RSA");
        return new KeyPair(
                keys.generatePublic(new RSAPublicKeySpec(modulus, e)),
                keys.generatePrivate(
                        new RSAPrivateCrtKeySpec(modulus, e, d, p, q, d.mod(belowP), d.mod(belowQ), q.modInverse(p))));
    }
}
