package io.slipway.systemtests;

import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** A backend and a client for {@link VipSystemTest}. They need nothing but a JDK. */
final class VipPrograms {
    private static final int LIMIT_MS = 30_000;

    private static volatile boolean sick;

    private final InetSocketAddress vip;
    private final Set<String> answers = new ConcurrentSkipListSet<>();
    private final DatagramSocket udp = new DatagramSocket();
    private Socket held = new Socket();
    private Thread load;
    private volatile boolean loading;

    private VipPrograms(InetSocketAddress vip) throws IOException {
        this.vip = vip;
        udp.setSoTimeout(1000);
    }

    /** Without arguments the backend; with a host and a port the client, which answers each line of its input. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length == 0) {
            serve(
                    Integer.parseInt(System.getenv("PORT0")),
                    System.getenv("HOST") + ":" + System.getenv("PORT0") + "\n");
        }
        VipPrograms client = new VipPrograms(new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            try {
                System.out.println(client.run(line));
            } catch (IOException e) {
                System.out.println(e);
            }
        }
    }

    private static void serve(int port, String name) throws IOException {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        System.setProperty("sun.net.httpserver.idleInterval", "600");
        HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            boolean fails = sick && path.equals("/health");
            if (path.equals("/sick") || path.equals("/well")) {
                sick = path.equals("/sick");
            }
            exchange.sendResponseHeaders(fails ? 500 : 200, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        try (DatagramSocket socket = new DatagramSocket(port)) {
            server.start();
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[1], 1);
                socket.receive(packet);
                packet.setData(bytes);
                socket.send(packet);
            }
        }
    }

    private String run(String command) throws IOException, InterruptedException {
        switch (command) {
            case "many" -> IntStream.range(0, 100).forEach(any -> count());
            case "load" -> {
                loading = true;
                load = new Thread(this::load);
                load.setDaemon(true);
                load.start();
                return "";
            }
            case "stop" -> {
                loading = false;
                load.join();
            }
            case "drop" -> held.close();
            case "sample" -> {
                List<String> sample = new ArrayList<>();
                while (sample.size() < 400) {
                    try (Socket socket = connect()) {
                        sample.add(get(socket, "/"));
                    }
                }
                return String.join(",", sample);
            }
            case "hold" -> {
                held.close();
                held = connect();
                return get(held, "/");
            }
            case "udp" -> {
                DatagramPacket packet = new DatagramPacket(new byte[100], 100);
                udp.send(new DatagramPacket(new byte[1], 1, vip));
                udp.receive(packet);
                return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8).strip();
            }
            default -> {
                return get(held, command);
            }
        }
        String all = String.join(",", answers);
        answers.clear();
        return all;
    }

    private void load() {
        while (loading) {
            count();
            LockSupport.parkNanos(10_000_000);
        }
    }

    private void count() {
        try (Socket socket = connect()) {
            answers.add(get(socket, "/"));
        } catch (IOException e) {
            answers.add(e.toString());
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket();
        socket.connect(vip, LIMIT_MS);
        socket.setSoTimeout(LIMIT_MS);
        return socket;
    }

    private static String get(Socket socket, String path) throws IOException {
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: web\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        boolean body = false;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (body) {
                return line;
            }
            body = line.isEmpty();
        }
        throw new IOException("no answer");
    }
}
