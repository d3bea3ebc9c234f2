/** The type {@code topic} and its log of messages. */
package io.holdfast.types.topic;
