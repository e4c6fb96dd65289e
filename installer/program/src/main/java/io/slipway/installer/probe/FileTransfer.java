package io.slipway.installer.probe;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Copies a file between hosts. It runs there on its own: {@code offer SECONDS FILE PORT...} serves a file to clients
 * with the token, on the first free port (0 for any), and {@code fetch HOST PORT} writes the file to standard output.
 * Both read the token from standard input, so that other users do not see it. It consists of one class, so that only
 * one file has to be copied.
 */
public final class FileTransfer {
    private static final int CONNECT_MS = 4_000;
    private static final int SILENCE_MS = 30_000;
    private static final int TOKEN_MAX = 200;

    private FileTransfer() {}

    /** See above. Exit code 2 for a usage error. */
    public static void main(String[] words) throws Exception {
        if (words.length >= 4 && words[0].equals("offer")) {
            offer(
                    token(),
                    Integer.parseInt(words[1]),
                    Path.of(words[2]),
                    List.of(words).subList(3, words.length));
        } else if (words.length == 3 && words[0].equals("fetch")) {
            try {
                fetch(token(), words[1], Integer.parseInt(words[2]));
            } catch (IOException e) {
                System.err.println("cannot read from " + words[1] + ":" + words[2] + ": " + e.getMessage());
                System.exit(1);
            }
        } else {
            System.err.println("file-transfer: usage error");
            System.exit(2);
        }
    }

    private static String token() throws IOException {
        String line = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        return line == null ? "" : line;
    }

    /** The file stays open, so it may be deleted in the meantime. */
    private static void offer(String token, int seconds, Path file, List<String> ports) throws Exception {
        FileChannel content = FileChannel.open(file, StandardOpenOption.READ);
        ServerSocket server = listen(ports);
        System.out.println("offering " + server.getLocalPort());
        System.out.flush();
        daemon(() -> {
            while (true) {
                try {
                    Socket socket = server.accept();
                    daemon(() -> send(socket, token, content));
                } catch (IOException e) {
                    return;
                }
            }
        });
        TimeUnit.SECONDS.sleep(seconds);
        System.exit(0);
    }

    private static ServerSocket listen(List<String> ports) throws IOException {
        IOException last = new IOException("no port specified");
        for (String port : ports) {
            ServerSocket server = new ServerSocket();
            try {
                server.setReuseAddress(true);
                server.bind(new InetSocketAddress(Integer.parseInt(port)), 200);
                return server;
            } catch (IOException e) {
                server.close();
                last = e;
            }
        }
        throw last;
    }

    private static void send(Socket opened, String token, FileChannel content) {
        try (Socket socket = opened) {
            socket.setSoTimeout(SILENCE_MS);
            if (!isSame(token, line(socket.getInputStream()))) {
                return;
            }
            WritableByteChannel to = Channels.newChannel(socket.getOutputStream());
            long size = content.size();
            for (long sent = 0; sent < size; ) {
                sent += content.transferTo(sent, size - sent, to);
            }
        } catch (IOException e) {
            // the client notices that the file is incomplete
        }
    }

    private static String line(InputStream from) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int next = from.read(); next >= 0 && next != '\n' && text.length() < TOKEN_MAX; next = from.read()) {
            text.append((char) next);
        }
        return text.toString();
    }

    private static boolean isSame(String one, String other) {
        return !one.isEmpty()
                && MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    private static void fetch(String token, String host, int port) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_MS);
            socket.setSoTimeout(SILENCE_MS);
            OutputStream out = socket.getOutputStream();
            out.write((token + "\n").getBytes(StandardCharsets.UTF_8));
            out.flush();
            socket.getInputStream().transferTo(System.out);
            System.out.flush();
        }
    }

    private static void daemon(Runnable work) {
        Thread thread = new Thread(work);
        thread.setDaemon(true);
        thread.start();
    }
}
