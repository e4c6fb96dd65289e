package io.slipway.installer.probe;

import java.io.IOException;
import java.io.PrintStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Finds the largest UDP packet that gets from one host to another. It runs on the hosts on its own, and so consists of
 * one class. {@code listen SECONDS HOST PORT} prints {@code SENDER=SIZE} whenever a sender's packet is its largest so
 * far. {@code send SENDER PORT MTU HOST...} sends packets of falling sizes. Nothing is answered, because the tunnel's
 * packets are not answered at their source port either, and firewalls may know that.
 */
public final class DatagramProbe {
    private static final int HEADERS = 28;
    private static final int ETHERNET = 1500;
    private static final int SMALLEST = 1200;
    private static final int ROUNDS = 3;
    private static final String MARK = "slipway ";

    private DatagramProbe() {}

    /** See above. */
    public static void main(String[] words) throws IOException, InterruptedException {
        if (words[0].equals("listen")) {
            try (DatagramSocket socket =
                    new DatagramSocket(new InetSocketAddress(words[2], Integer.parseInt(words[3])))) {
                socket.setSoTimeout(Integer.parseInt(words[1]) * 1000);
                System.out.println("listening");
                listen(socket, System.out);
            }
        } else {
            for (int round = 0; round < ROUNDS; round++) {
                for (String host : List.of(words).subList(4, words.length)) {
                    send(words[1], new InetSocketAddress(host, Integer.parseInt(words[2])), Integer.parseInt(words[3]));
                }
            }
        }
    }

    /** Ends when the socket has been silent for its time limit. */
    static void listen(DatagramSocket socket, PrintStream out) throws IOException {
        Map<String, Integer> largest = new HashMap<>();
        byte[] buffer = new byte[65_535];
        while (true) {
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            try {
                socket.receive(packet);
            } catch (SocketTimeoutException e) {
                return;
            }
            String text = new String(buffer, 0, packet.getLength(), StandardCharsets.US_ASCII).trim();
            int size = packet.getLength() + HEADERS;
            if (text.matches(MARK + "[\\w.-]+") && size > largest.getOrDefault(text, 0)) {
                largest.put(text, size);
                out.println(text.substring(MARK.length()) + "=" + size);
            }
        }
    }

    /** Linux forbids routers to fragment a packet that fits the MTU of its route. */
    static void send(String sender, InetSocketAddress to, int mtu) throws IOException, InterruptedException {
        byte[] content = Arrays.copyOf((MARK + sender).getBytes(StandardCharsets.US_ASCII), mtu);
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int size = mtu; size >= SMALLEST; size = Math.min(ETHERNET, (size - 1) / 2 * 2)) {
                try {
                    socket.send(new DatagramPacket(content, size - HEADERS, to));
                } catch (IOException e) {
                    // This host's firewall refuses it, and the listener will lack it.
                }
                TimeUnit.MILLISECONDS.sleep(1);
            }
        }
    }
}
