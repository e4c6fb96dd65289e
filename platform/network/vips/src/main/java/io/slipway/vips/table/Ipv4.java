package io.slipway.vips.table;

/** IPv4 addresses and networks as texts. */
final class Ipv4 {
    private Ipv4() {}

    /** @param network such as 10.0.0.0/8, or one address */
    static boolean isIn(String address, String network) {
        int slash = network.indexOf('/');
        int free = slash < 0 ? 0 : Integer.SIZE - Integer.parseInt(network.substring(slash + 1));
        return number(address) >> free == number(slash < 0 ? network : network.substring(0, slash)) >> free;
    }

    private static long number(String address) {
        long number = 0;
        for (String part : address.split("\\.", -1)) {
            number = (number << Byte.SIZE) | Integer.parseInt(part);
        }
        return number;
    }
}
