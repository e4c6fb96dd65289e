package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import java.util.List;
import java.util.Optional;

/** The members of the log, and backups of its state: {@code /system/v1}. Thread-safe. */
public final class Masters {
    private static final String PATH = "/system/v1/masters";
    private static final String FORMAT = "/system/v1/format";
    private static final String ENCRYPTION = "/system/v1/encryption";

    private final ApiClient api;

    Masters(ApiClient api) {
        this.api = api;
    }

    /** All masters. */
    public List<Master> list() {
        return api.get(PATH, Master.Listing.class).masters();
    }

    /** The leader; empty if there is none. */
    public Optional<Master> leader() {
        return list().stream().filter(master -> master.role().equals("leader")).findFirst();
    }

    /**
     * Adds a master to the cluster. It must already be running and waiting for this.
     *
     * @param host the address for the other masters
     * @param port the port for the other masters
     * @param replaced the master that this one replaces; can have the same id if it lost its disk
     * @return whether the change is complete; if not, it continues, and {@link #list} shows the result
     */
    public boolean add(String id, String host, int port, Optional<String> replaced) {
        return done(api.send(
                "POST",
                PATH,
                new Master.NewMember(Optional.of(id), Optional.of(host), Optional.of((long) port), replaced).json()));
    }

    /**
     * Removes a master from the cluster. Stop it afterwards.
     *
     * @param force also if the remaining masters tolerate fewer failures than now
     * @return as {@link #add}
     */
    public boolean remove(String id, boolean force) {
        return done(api.send("DELETE", PATH + "/" + Paths.segment(id) + (force ? "?force=true" : ""), Json.MISSING));
    }

    private static boolean done(Json response) {
        return !ApiClient.decode(response, Master.Listing.class, PATH).masters().isEmpty();
    }

    /** The complete state of the cluster, as the content of a file for {@code slipway restore}. */
    public byte[] backup() {
        return api.call(HttpRequest.of(
                        "GET", "/system/v1/backup", Headers.of("Accept", "application/octet-stream"), new byte[0]))
                .body();
    }

    /** The format level of the log. */
    public LogFormat logFormat() {
        return api.get(FORMAT, LogFormat.class);
    }

    /** The {@link #logFormat}; never empty. */
    public Optional<LogFormat> format() {
        return Optional.of(logFormat());
    }

    /**
     * Raises the log to the latest format level, after which earlier releases cannot read it. Can be repeated.
     *
     * @throws ClientException if a master or an agent is not upgraded, or a master does not respond
     */
    public LogFormat finalizeUpgrade() {
        return api.send("POST", FORMAT + "/finalize", Json.object(), LogFormat.class);
    }

    /** Whether the log is encrypted. */
    public LogEncryption encryption() {
        return api.get(ENCRYPTION, LogEncryption.class);
    }

    /**
     * Encrypts the log with the newest key of the masters. They drop their earlier files in the following seconds, as
     * {@link #encryption} shows. Can be repeated.
     *
     * @throws ClientException if a master lacks the key or does not respond
     */
    public LogEncryption encrypt() {
        return api.send("POST", ENCRYPTION, Json.object(), LogEncryption.class);
    }
}
