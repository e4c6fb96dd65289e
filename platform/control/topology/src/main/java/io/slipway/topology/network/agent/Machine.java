package io.slipway.topology.network.agent;

import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.text.Cidr;
import io.slipway.topology.network.kernel.Devices;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.vips.nft.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads what this machine has for the network. Every method blocks.
 *
 * @param keyFile has the private and the public key for WireGuard, in a line each
 */
record Machine(Programs programs, Path keyFile) {
    private static final int KEY_BYTES = 32;
    private static final Pattern ROUTE = Pattern.compile("(?m)^([0-9.]+(?:/[0-9]+)?) (?:.* )?dev (\\S+)");
    private static final String FACTS = """
            exec 2>/dev/null
            [ "$(id -u)" = 0 ] || echo 'obstacle its agent is not root'
            for program in ip bridge nft conntrack $3; do
              command -v $program >/dev/null || echo "obstacle it lacks the program $program; install it"
            done
            device=$(ip -4 -o address show to "$2" | cut -d ' ' -f 2 | head -n 1)
            [ -z "$device" ] || ip -o link show dev "$device"
            ip -4 route show
            exit 0
            """;

    /** What prevents the network here, and the MTU at the agent's address. */
    record Facts(int mtu, List<String> obstacles) {}

    /** Runs a shell script that finds the key's file in {@code $1}. */
    String shell(String script, String... arguments) throws IOException {
        return programs.run(
                "PATH=$PATH:/usr/sbin:/sbin\n{\n" + script + "\n}\n",
                Stream.concat(Stream.of("sh", "-s", keyFile.toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    Facts facts(NetworkSettings settings, String address) throws IOException {
        String output = shell(FACTS, address, settings.wireguard() ? "wg" : "");
        List<String> obstacles = new ArrayList<>();
        output.lines()
                .filter(line -> line.startsWith("obstacle "))
                .forEach(line -> obstacles.add(line.split(" ", 2)[1]));
        int mtu = Pattern.compile("> mtu ([0-9]+)")
                .matcher(output)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .findFirst()
                .orElse(0);
        if (address.startsWith("127.") || (mtu == 0 && obstacles.isEmpty())) {
            obstacles.add("its address '" + address
                    + "' is not an IPv4 address of one of its network cards; set its hostname to one");
        }
        // A wider route, such as 10.0.0.0/8 to a gateway, does not say that these addresses are in use.
        ROUTE.matcher(output)
                .results()
                .filter(route -> !List.of(Devices.TUNNEL, TaskNetworks.BRIDGE).contains(route.group(2)))
                .filter(route -> Cidr.parse(route.group(1)).overlaps(settings.range()))
                .filter(route -> !route.group().contains(" via ")
                        || Cidr.parse(route.group(1)).bits() >= settings.range().bits())
                .forEach(route -> obstacles.add("its route to " + route.group(1) + " on " + route.group(2)
                        + " overlaps the range " + settings.range() + "; choose another one with --range"));
        return new Facts(mtu, obstacles);
    }

    /** Tries WireGuard on a device that nothing uses, and returns why it does not work. */
    Optional<String> obstacleToWireguard() {
        try {
            shell(
                    "set -e\n" + Devices.addWireguard("$2") + "\nip link delete $2",
                    "slipwg" + ProcessHandle.current().pid());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("WireGuard does not start: " + e.getMessage());
        }
    }

    /** Returns the public key, and creates both keys at the first call. */
    synchronized String publicKey() throws IOException {
        if (!Files.exists(keyFile) || Files.readAllLines(keyFile).size() < 2) {
            try {
                KeyPair pair = KeyPairGenerator.getInstance("X25519").generateKeyPair();
                WholeFile.replacePrivate(
                        keyFile,
                        raw(pair.getPrivate().getEncoded()) + "\n"
                                + raw(pair.getPublic().getEncoded()) + "\n");
            } catch (GeneralSecurityException e) {
                throw new IOException("cannot create a key for WireGuard", e);
            }
        }
        return Files.readAllLines(keyFile).get(1);
    }

    /** Both encodings end with the key itself (RFC 8410). */
    private static String raw(byte[] encoded) {
        return Base64.getEncoder()
                .encodeToString(Arrays.copyOfRange(encoded, encoded.length - KEY_BYTES, encoded.length));
    }
}
