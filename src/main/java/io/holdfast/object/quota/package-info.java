/**
 * How much an object takes. Its {@code Footprint} counts towards a {@code QuotaAccount} in each turn, while {@code
 * HeapEstimate} runs only on demand.
 */
package io.holdfast.object.quota;
