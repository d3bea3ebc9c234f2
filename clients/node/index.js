'use strict';
const { actorName } = require('./lib/actor-names.js');
const { HoldfastError, errors } = require('./lib/errors.js');
const { Holdfast, connect } = require('./lib/holdfast.js');
const { sameObject } = require('./lib/shared-object.js');
const { Float, FrozenSet, Opaque, Reference, Tuple } = require('./lib/values.js');
const { Worker } = require('./lib/worker.js');

module.exports = {
  connect, actorName, sameObject, Holdfast, Worker, HoldfastError, errors, Reference, Tuple, FrozenSet, Float, Opaque,
};
