/**
 * Converts the messages of this API to JSON trees and back, in the JSON format of Mesos' v1 protobuf messages: field
 * names in snake case, enums by name, {@code bytes} in Base64, ids as {@code {"value": "..."}}. Additions to Mesos are
 * documented where they are written. Readers ignore unknown fields, treat {@code null} as missing, and accept numbers
 * as strings, because protobuf writes 64-bit integers that way.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/scheduler-http-api/">Mesos scheduler HTTP API</a>
 */
@NullMarked
package io.slipway.mesosapi.json;

import org.jspecify.annotations.NullMarked;
