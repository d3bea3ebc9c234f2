/**
 * What operators learn about objects: their metrics, which of them are in use, the calls that hang, and the states that
 * their classes cannot read.
 */
package io.holdfast.object.monitor;
