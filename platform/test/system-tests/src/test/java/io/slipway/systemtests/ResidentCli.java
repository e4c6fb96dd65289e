package io.slipway.systemtests;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs the commands of the release on its class path, one after the other: a JVM for each would take minutes. Its
 * client is the function {@code slipway} in {@code shell.sh}. It ends with its standard input.
 */
final class ResidentCli {
    private ResidentCli() {}

    /** @param args the folder with the named pipes {@code arguments} and {@code code} */
    public static void main(String[] args) throws Exception {
        Method run = Class.forName("io.slipway.node.Main").getDeclaredMethod("run", String[].class);
        run.setAccessible(true);
        InputStream test = System.in;
        new Thread(() -> serve(run, Path.of(args[0]))).start();
        test.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    private static void serve(Method run, Path folder) {
        try {
            while (true) {
                ByteArrayOutputStream arguments = new ByteArrayOutputStream();
                try (InputStream pipe =
                        new FileInputStream(folder.resolve("arguments").toFile())) {
                    for (int next = pipe.read(); next >= 0; next = pipe.read()) {
                        arguments.write(next);
                    }
                }
                int code = call(run, arguments.toString(StandardCharsets.UTF_8).split("\0"), folder);
                Files.writeString(folder.resolve("code"), code + "\n");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int call(Method run, String[] arguments, Path folder) throws IOException {
        try (PrintStream out = new PrintStream(folder.resolve("out").toFile(), StandardCharsets.UTF_8);
                PrintStream err = new PrintStream(folder.resolve("err").toFile(), StandardCharsets.UTF_8)) {
            System.setIn(new ByteArrayInputStream(Files.readAllBytes(folder.resolve("in"))));
            System.setOut(out);
            System.setErr(err);
            try {
                return (int) run.invoke(null, (Object) arguments);
            } catch (ReflectiveOperationException e) {
                e.printStackTrace(err);
                return 1;
            }
        }
    }
}
