package io.slipway.dns.names;

import io.slipway.runtime.text.DnsLabels;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.regex.Pattern;

/** The rules by which Mesos-DNS turns names and ids into parts of DNS names. */
public final class Labels {
    static final int MAX = DnsLabels.MAX;

    private static final String ZBASE32 = "ybndrfg8ejkmcpqxot1uwisza345h769";
    private static final int HASH_CHARACTERS = 5;
    private static final int HASH_BITS = 5;
    private static final int AGENT_MAX = 16;
    private static final Pattern USABLE = Pattern.compile("[a-z0-9_-]{1,63}(\\.[a-z0-9_-]{1,63}){0,15}");

    private Labels() {}

    /** One label by RFC 1123; empty if the text has no letter or digit. */
    static String label(String text) {
        return DnsLabels.label(text, MAX);
    }

    /** The name of a framework, which keeps its dots. */
    public static String framework(String name) {
        return DnsLabels.dotted(name);
    }

    /** Whether a name can be used without changes. */
    static boolean isUsable(String name) {
        return USABLE.matcher(name).matches();
    }

    /** What tells a task from the others of its name: a hash of its id, and the end of its agent's id. */
    static String unique(String taskId, String agentId) {
        int bits = ByteBuffer.wrap(sha1(taskId)).getInt();
        StringBuilder unique = new StringBuilder();
        for (int i = 1; i <= HASH_CHARACTERS; i++) {
            unique.append(ZBASE32.charAt((bits >>> (Integer.SIZE - i * HASH_BITS)) % ZBASE32.length()));
        }
        String agent = DnsLabels.label(agentId.substring(agentId.lastIndexOf('-') + 1), AGENT_MAX)
                .replace("-", "");
        return unique.append('-').append(agent.isEmpty() ? "0" : agent).toString();
    }

    private static byte[] sha1(String text) {
        try {
            return MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-1", e);
        }
    }
}
