package io.slipway.node.process;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.util.FileSize;
import io.slipway.settings.CommonKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Configures logging. Masters and agents log to stdout, as text or as one JSON object per line. {@code slipway up},
 * whose terminal is for the user, logs to {@code logs/slipway.log} in its home (at most six files of 20 MB). Commands
 * write warnings to stderr. {@code SLIPWAY_LOG_LEVEL} sets the level of Slipway's own loggers.
 *
 * <p>This is code and not an XML file, because reading XML takes a fifth of a second at every start.
 */
public final class Logging extends ContextAwareBase implements Configurator {
    private static final String FILE = "slipway.log";
    private static final String STDOUT = "slipway.log.stdout";
    private static final String LEVEL = "slipway.log.level";

    /** The systemd journal has the complete log of a service, so the copy can be short. */
    private static final int COPIES = 2;

    private static final String COPY_SIZE = "10MB";

    private static final List<String> NOISY =
            List.of("org.apache.ratis", "org.eclipse.jetty", "io.netty", "org.apache.maven");

    /**
     * They warn about every broken connection and every pause of the JVM, with stack traces, and about the front door
     * accepting any certificate from a service behind it, which is intended.
     */
    private static final List<String> NOISIER = List.of(
            "org.apache.ratis.grpc",
            "org.apache.ratis.util.JvmPauseMonitor",
            "org.eclipse.jetty.util.ssl.SslContextFactory.config");

    /**
     * Libraries in Ratis use the JDK's logging. The logger is kept in a field because the JDK forgets loggers without
     * references, and in a class of its own so that commands do not load it.
     */
    private static final class Quiet {
        static final java.util.logging.Logger RATIS_PARTS =
                java.util.logging.Logger.getLogger("org.apache.ratis.thirdparty");
    }

    /** Whether logging was configured before, so that there may be loggers. */
    private static final String OWN = "io.slipway";

    private static final AtomicLong CHANGES = new AtomicLong();

    private static volatile boolean configured;

    /** From now on, logs to a file in {@code home}. */
    public static void toFile(Path home) {
        System.setProperty(FILE, file(home).toString());
        reconfigure();
    }

    /** From now on, logs to stdout. */
    public static void toStdout(CommonKeys.LogFormat format, CommonKeys.LogLevel level) {
        System.setProperty(STDOUT, format.name());
        System.setProperty(LEVEL, level.name());
        reconfigure();
    }

    /**
     * If this process logs to stdout, it also writes a copy to a file in {@code home}, which {@code slipway node log}
     * and {@code slipway diagnose} read. Must be called after the home was locked.
     */
    public static void copyTo(Path home) {
        if (System.getProperty(STDOUT) != null && LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.getLogger("ROOT").addAppender(rolling(context, file(home).toString(), COPIES, COPY_SIZE));
        }
    }

    /** As Mesos counts it: 0 for the usual log, 1 with debugging messages, 2 with all. */
    public static int verbosity() {
        org.slf4j.Logger own = LoggerFactory.getLogger(OWN);
        return own.isTraceEnabled() ? 2 : own.isDebugEnabled() ? 1 : 0;
    }

    /** Sets the {@link #verbosity} for a while; then the configured level applies again. */
    public static void beVerbose(int verbosity, Duration time) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            long change = CHANGES.incrementAndGet();
            context.getLogger(OWN).setLevel(verbosity <= 0 ? null : verbosity == 1 ? Level.DEBUG : Level.TRACE);
            CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> {
                        if (CHANGES.get() == change) {
                            context.getLogger(OWN).setLevel(null);
                        }
                    });
        }
    }

    /** The log file in a home. */
    public static Path file(Path home) {
        return home.resolve("logs").resolve("slipway.log");
    }

    /** Checking the settings may have created loggers, which are configured for a command. */
    private static void reconfigure() {
        if (configured && LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.reset();
            new Logging().configure(context);
        }
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        configured = true;
        String file = System.getProperty(FILE);
        String stdout = System.getProperty(STDOUT);
        Level rootLevel = file == null && stdout == null ? Level.WARN : Level.INFO;
        context.getLogger("ROOT").setLevel(rootLevel);
        context.getLogger("ROOT").addAppender(appender(context, file, stdout));
        NOISY.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
        NOISIER.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
        if (rootLevel == Level.INFO) {
            Quiet.RATIS_PARTS.setLevel(java.util.logging.Level.SEVERE);
        }
        String level = System.getProperty(LEVEL, System.getenv("SLIPWAY_LOG_LEVEL"));
        if (level != null) {
            context.getLogger("io.slipway").setLevel(Level.toLevel(level, Level.INFO));
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static Appender<ILoggingEvent> appender(
            LoggerContext context, @Nullable String file, @Nullable String stdout) {
        if (stdout != null) {
            boolean json = stdout.equals(CommonKeys.LogFormat.JSON.name());
            return console(context, "System.out", json ? json(context) : encoder(context));
        }
        return file == null ? console(context, "System.err", encoder(context)) : rolling(context, file, 5, "20MB");
    }

    private static Appender<ILoggingEvent> console(
            LoggerContext context, String target, Encoder<ILoggingEvent> encoder) {
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setTarget(target);
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }

    private static Appender<ILoggingEvent> rolling(LoggerContext context, String file, int old, String full) {
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setContext(context);
        appender.setFile(file);
        FixedWindowRollingPolicy window = new FixedWindowRollingPolicy();
        window.setContext(context);
        window.setParent(appender);
        window.setFileNamePattern(file + ".%i");
        window.setMinIndex(1);
        window.setMaxIndex(old);
        window.start();
        SizeBasedTriggeringPolicy<ILoggingEvent> size = new SizeBasedTriggeringPolicy<>();
        size.setContext(context);
        size.setMaxFileSize(FileSize.valueOf(full));
        size.start();
        appender.setRollingPolicy(window);
        appender.setTriggeringPolicy(size);
        appender.setEncoder(encoder(context));
        appender.start();
        return appender;
    }

    /** {@code timestamp} in ms since 1970, {@code level}, {@code threadName}, {@code loggerName}, the message. */
    private static Encoder<ILoggingEvent> json(LoggerContext context) {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        encoder.setWithMDC(false);
        encoder.setWithMessage(false);
        encoder.setWithArguments(false);
        encoder.setWithFormattedMessage(true);
        encoder.start();
        return encoder;
    }

    private static PatternLayoutEncoder encoder(LoggerContext context) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%d{\"yyyy-MM-dd'T'HH:mm:ss.SSS'Z'\",UTC} %-5level [%thread] %logger{24} %msg%n");
        encoder.start();
        return encoder;
    }
}
