package io.slipway.systemtests;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.Arrays;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/**
 * A Spark program, which tests submit in a jar. It counts groups, once before and once after the file
 * in its argument exists. Spark is only on the class path of the driver, so it is called by reflection.
 */
public final class GroupsProgram {
    private static final String QUERY =
            "SELECT count(*) FROM (SELECT id % 10 AS k FROM range(0, 100000, 1, 4) GROUP BY id % 10)";

    private GroupsProgram() {}

    /** The program. */
    public static void main(String[] arguments) throws Exception {
        Path signal = Path.of(arguments[0]);
        try (WatchService created = signal.getFileSystem().newWatchService()) {
            signal.getParent().register(created, StandardWatchEventKinds.ENTRY_CREATE);
            Class<?> sessions = Class.forName("org.apache.spark.sql.SparkSession");
            Object session = call(call(sessions, null, "builder"), "getOrCreate");
            for (String step : new String[] {"first", "second"}) {
                Object row = call(call(sessions, session, "sql", QUERY), "first");
                System.out.println(step + " " + call(Class.forName("org.apache.spark.sql.Row"), row, "getLong", 0));
                while (Files.notExists(signal)) {
                    WatchKey change = created.take();
                    change.pollEvents(); // else the reset makes it available again
                    change.reset();
                }
            }
        }
    }

    /** A jar with the program. */
    static Path jar(Path folder) throws IOException {
        String entry = GroupsProgram.class.getName().replace('.', '/') + ".class";
        Path jar = folder.resolve("groups.jar");
        try (InputStream code = GroupsProgram.class.getResourceAsStream("/" + entry);
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(entry));
            Objects.requireNonNull(code).transferTo(out);
        }
        return jar;
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return call(target.getClass(), target, method);
    }

    private static Object call(Class<?> type, Object target, String name, Object... arguments)
            throws ReflectiveOperationException {
        Method method = Arrays.stream(type.getMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .filter(each -> arguments.length == 0
                        || each.getParameterTypes()[0] == String.class
                        || each.getParameterTypes()[0] == int.class)
                .findFirst()
                .orElseThrow(() -> new NoSuchMethodException(type + "." + name));
        method.setAccessible(true); // some of Spark's classes are not public
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(name + " failed", e.getCause());
        }
    }
}
