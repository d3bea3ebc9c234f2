/** A change and a read of a key on three voters, against etcd with three members. */
package io.holdfast.bench.replicated;
