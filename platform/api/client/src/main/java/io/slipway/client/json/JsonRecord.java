package io.slipway.client.json;

/** A request or a response of the API. The server and the client use the same record for it. */
public interface JsonRecord {
    /** Returns it as the API writes it. */
    default Json json() {
        return RecordMapper.write(this);
    }
}
