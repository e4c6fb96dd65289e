package io.slipway.agent.container.gateway;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Configures the gateway's own network namespace, for which its container has no programs. Blocks.
 *
 * @see <a href="https://man7.org/linux/man-pages/man7/netlink.7.html">netlink(7)</a>
 */
enum Netlink {
    ROUTE(0),
    NETFILTER(12);

    static final int REPLACE = 0x100;
    static final int DUMP = 0x300;
    static final int CREATE = 0x400;
    static final int APPEND = 0x800;
    static final byte IPV4 = 2;

    private static final int HEADER = 16;
    private static final int FILTER_HEADER = 4;
    private static final int REQUEST = 1;
    private static final int ERROR = 2;
    private static final int DONE = 3;
    private static final int DO_NOT_WAIT = 0x40;
    private static final int NOTHING_LEFT = 11;

    private final int protocol;

    Netlink(int protocol) {
        this.protocol = protocol;
    }

    /** @param head the fixed part, which stands before the attributes */
    static byte[] message(int type, int flags, byte[] head, Attributes attributes) {
        int length = HEADER + head.length + attributes.bytes().length;
        return ByteBuffer.allocate(length)
                .order(ByteOrder.nativeOrder())
                .putInt(length)
                .putChar((char) type)
                .putChar((char) (flags | REQUEST))
                .putLong(0)
                .put(head)
                .put(attributes.bytes())
                .array();
    }

    /** A message to the packet filter for IPv4. */
    static byte[] message(int type, int flags, Attributes attributes) {
        return message(type, flags, new byte[] {IPV4, 0, 0, 0}, attributes);
    }

    /** Sends messages in one piece, and returns the entries of a dump of the packet filter. */
    List<Attributes> send(List<byte[]> messages) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        messages.forEach(all::writeBytes);
        int socket = checked(call("socket", 16, 3, protocol)); // AF_NETLINK, SOCK_RAW
        try {
            for (int option : List.of(7, 32)) { // SO_SNDBUF, and SO_SNDBUFFORCE, which a rootless engine refuses
                call("setsockopt", socket, 1, option, new int[] {all.size()}, Integer.BYTES);
            }
            checked(call("write", socket, all.toByteArray(), new NativeLong(all.size())));
            return receive(socket);
        } finally {
            call("close", socket);
        }
    }

    /** The kernel works during the calls, so there is nothing to wait for. */
    private static List<Attributes> receive(int socket) throws IOException {
        List<Attributes> entries = new ArrayList<>();
        ByteBuffer buffer = ByteBuffer.allocate(32 << 10).order(ByteOrder.nativeOrder());
        while (true) {
            int length = call("recv", socket, buffer.array(), new NativeLong(buffer.capacity()), DO_NOT_WAIT);
            if (length < 0 && Native.getLastError() == NOTHING_LEFT) {
                return entries;
            }
            checked(length);
            for (int at = 0; at < length; at += Attributes.aligned(buffer.getInt(at))) {
                int type = buffer.getChar(at + Integer.BYTES);
                if (type == ERROR) {
                    throw new IOException(
                            "the kernel refuses a netlink request with errno " + -buffer.getInt(at + HEADER));
                } else if (type != DONE) {
                    entries.add(new Attributes(
                            Arrays.copyOfRange(buffer.array(), at + HEADER + FILTER_HEADER, at + buffer.getInt(at))));
                }
            }
        }
    }

    private static int call(String function, Object... arguments) {
        return NativeLibrary.getProcess().getFunction(function).invokeInt(arguments);
    }

    private static int checked(int result) throws IOException {
        if (result < 0) {
            throw new IOException("a netlink socket fails with errno " + Native.getLastError());
        }
        return result;
    }
}
