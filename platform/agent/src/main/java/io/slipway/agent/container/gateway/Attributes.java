package io.slipway.agent.container.gateway;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A sequence of netlink's attributes. Numbers are in the network's byte order, as the packet filter has them. */
final class Attributes {
    static final Attributes NONE = new Attributes(new byte[0]);

    private static final int HEADER = 4;
    private static final int NESTED = 0x8000;
    private static final int TYPE_BITS = 0x3fff;

    private final byte[] bytes;

    Attributes(byte[] bytes) {
        this.bytes = bytes;
    }

    byte[] bytes() {
        return bytes;
    }

    Attributes with(int type, byte[] value) {
        return new Attributes(ByteBuffer.allocate(bytes.length + aligned(HEADER + value.length))
                .order(ByteOrder.nativeOrder())
                .put(bytes)
                .putChar((char) (HEADER + value.length))
                .putChar((char) type)
                .put(value)
                .array());
    }

    Attributes with(int type, int value) {
        return with(type, bytesOf(value, Integer.BYTES));
    }

    Attributes with(int type, String value) {
        return with(type, (value + "\0").getBytes(StandardCharsets.US_ASCII));
    }

    Attributes with(int type, Attributes nested) {
        return with(type | NESTED, nested.bytes);
    }

    /** The values of the attributes of one type. */
    List<Attributes> all(int type) {
        List<Attributes> found = new ArrayList<>();
        ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
        for (int at = 0;
                at + HEADER <= bytes.length && buffer.getChar(at) >= HEADER;
                at += aligned(buffer.getChar(at))) {
            if ((buffer.getChar(at + 2) & TYPE_BITS) == type) {
                found.add(new Attributes(Arrays.copyOfRange(bytes, at + HEADER, at + buffer.getChar(at))));
            }
        }
        return found;
    }

    /** The value of the first attribute of a type; it has no bytes if there is none. */
    Attributes get(int type) {
        return all(type).stream().findFirst().orElse(NONE);
    }

    long number() {
        return new BigInteger(1, bytes).longValue();
    }

    String text() {
        return new String(bytes, StandardCharsets.US_ASCII).replace("\0", "");
    }

    static byte[] bytesOf(int number, int length) {
        return Arrays.copyOfRange(
                ByteBuffer.allocate(Integer.BYTES).putInt(number).array(), Integer.BYTES - length, Integer.BYTES);
    }

    static int aligned(int length) {
        return (length + 3) & ~3;
    }
}
