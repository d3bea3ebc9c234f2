/**
 * The listeners that a program passes to shared objects. A {@code ListenerFeed} polls one object for their events, and
 * an {@code EventRun} delivers them on the context that has passed the listener.
 */
package io.holdfast.client.listener;
