/** The package API of DC/OS' Cosmos: package definitions, requests, responses, errors and media types. */
@NullMarked
package io.slipway.cosmosapi;

import org.jspecify.annotations.NullMarked;
