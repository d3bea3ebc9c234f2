"""Objects whose parts say what they hold, and what that is: for a host that runs no Python.

    as_data.py standard     objects of the standard library and instances of a program's own subclasses
    as_data.py packages     objects of numpy and pandas; src/test/resources/golden/as_data has what this printed once

Prints lines of four fields: what is expected, a name, the pickle as managers send it, and the pickle of a plain value.
``items``: iterating the object gives the items of that list; ``equal``: it equals that value and can be used for it;
``shown``: that text is its repr; ``refused``: its items cannot be known. Packages are also looked for in the folder
that PICKLES_PACKAGES names.
"""
import base64
import collections
import datetime
import itertools
import multiprocessing.managers  # noqa: F401, teaches the pickler views of dicts
import os
import pickle
import sys
import time
import warnings
from multiprocessing.reduction import ForkingPickler

warnings.simplefilter('ignore')
if os.environ.get('PICKLES_PACKAGES'):
    sys.path.insert(0, os.environ['PICKLES_PACKAGES'])


class Text(str):
    pass


class Whole(int):
    pass


class Real(float):
    pass


class Row(tuple):
    pass


class Items(list):
    pass


class Entries(dict):
    pass


Point = collections.namedtuple('Point', 'x y')


def line(kind, name, value, plain=None, protocol=None):
    print(kind, name, *(base64.b64encode(bytes(pickled)).decode('ascii')
                        for pickled in (ForkingPickler.dumps(value, protocol), pickle.dumps(plain, 4))))


def advanced(iterator, steps=1):
    for _ in range(steps):
        next(iterator)
    return iterator


ITERABLES = {
    'keys': lambda: {'a': 1, 'b': 2}.keys(), 'values': lambda: {'a': 1}.values(), 'items': lambda: {'a': 1}.items(),
    'zip': lambda: zip([1, 2, 3], 'ab'), 'zip-of-zip': lambda: zip(zip([1], [2]), [3]), 'empty-zip': lambda: zip(),
    'enumerate': lambda: enumerate('ab'), 'enumerate-from': lambda: enumerate('ab', 2 ** 63 - 1),
    'reversed-list': lambda: reversed([1, 2, 3]), 'reversed-tuple': lambda: reversed((1, 2)),
    'reversed-range': lambda: reversed(range(5)), 'reversed-text': lambda: reversed('abc'),
    'range': lambda: range(2, 9, 3), 'large-range': lambda: range(2 ** 63 - 2, 2 ** 63 + 2),
    'range-down': lambda: range(5, 0, -2), 'iter-range': lambda: iter(range(5)),
    'iter-large-range': lambda: iter(range(2 ** 70, 2 ** 70 + 3)),
    'iter-list': lambda: iter([1, 2]), 'iter-tuple': lambda: iter((1, 2)), 'iter-dict': lambda: iter({1: 2}),
    'iter-text': lambda: iter('a\u20ac\U0001f600b'), 'iter-bytes': lambda: iter(b'abc'),
    'iter-bytearray': lambda: iter(bytearray(b'abc')), 'iter-items': lambda: iter({1: 2}.items()),
    'iter-deque': lambda: iter(collections.deque([1, 2, 3])), 'deque': lambda: collections.deque([1, 2]),
    'chain': lambda: itertools.chain([1], (2, 3), 'ab'),
    'chain-from-iterable': lambda: itertools.chain.from_iterable([[1, 2], [3]]),
    'islice': lambda: itertools.islice([1, 2, 3, 4, 5, 6, 7], 1, None, 2),
    'islice-of-count': lambda: itertools.islice(itertools.count(3, 2), 4),
    'repeat': lambda: itertools.repeat('x', 3), 'zip-repeat': lambda: zip([1, 2, 3], itertools.repeat('x')),
    'islice-of-fractions': lambda: itertools.islice(itertools.count(0.5), 3),
    'elements': lambda: collections.Counter('aab').elements(),
    'filter': lambda: filter(None, [0, 1, '', 'a']), 'filter-bool': lambda: filter(bool, [0, 1]),
    'map-int': lambda: map(int, [' 12', '-3_000', 2.9, True]),
    'map-float': lambda: map(float, ['1.5', 'INF', ' 1e3 ', 2]),
    'map-str': lambda: map(str, [1, 'a', 2.5, None, True, 2 ** 70]), 'map-bool': lambda: map(bool, [0, 'a']),
    'map-tuple': lambda: map(tuple, ['ab', [1]]), 'map-list': lambda: map(list, [range(2), {1: 2}]),
    'map-set': lambda: map(frozenset, ['aa', 'b']),
    'tuple-subclass': lambda: Row([1, 2]), 'named-tuple': lambda: Point(1, 2), 'list-subclass': lambda: Items([1, 2]),
    'dict-subclass': lambda: Entries(a=1), 'text-subclass': lambda: Text('ab'),
    'user-list': lambda: collections.UserList([1, 2]), 'ordered-dict': lambda: collections.OrderedDict(a=1),
}
REFUSED = {
    'map-function': lambda: map(os.path.basename, ['a/b']), 'map-method': lambda: map(str.strip, ['a ']),
    'group-by': lambda: itertools.groupby('aab'), 'permutations': lambda: itertools.permutations('abc'),
    'filter-function': lambda: filter(str.isdigit, ['1', 'a']),
    'map-str-of-instances': lambda: map(str, [datetime.date(2026, 1, 1)]), 'time-delta': lambda: datetime.timedelta(1),
}
EQUAL = [(Text('red'), 'red'), (Whole(5), 5), (Real(2.5), 2.5), (Row((1, 'a')), (1, 'a')), (Point(1, 2), (1, 2)),
         (Items([1, 2]), [1, 2]), (Entries(a=1), {'a': 1}), (Text(''), ''), (time.gmtime(0), tuple(time.gmtime(0))),
         (collections.UserList([1]), [1]), (collections.UserString('ab'), 'ab'), (Row(), ())]


def with_attributes(value):
    value.note = 'n'
    return value


def can_be_sent(make):
    """Python 3.14 pickles nothing of itertools."""
    try:
        ForkingPickler.dumps(make())
        return True
    except TypeError:
        return sys.version_info < (3, 14)


def standard():
    for name, make in filter(lambda each: can_be_sent(each[1]), ITERABLES.items()):
        line('items', name, make(), list(make()))
        iterator = make()
        if len(list(make())) > 2 and hasattr(iterator, '__next__'):
            line('items', name + '-advanced', advanced(iterator, 2), list(make())[2:])
            line('items', name + '-done', advanced(make(), len(list(make()))), [])
    for name, make in filter(lambda each: can_be_sent(each[1]), REFUSED.items()):
        line('refused', name, make())
    for i, (value, plain) in enumerate(EQUAL):
        line('equal', '%s-%d' % (type(value).__name__, i), value, plain)
    line('equal', 'Text-with-attributes', with_attributes(Text('ab')), 'ab')
    line('equal', 'Items-with-attributes', with_attributes(Items('ab')), ['a', 'b'])


def packages():
    import numpy as np
    import pandas as pd
    for value in (np.int64(5), np.int8(-5), np.uint8(200), np.uint64(2 ** 64 - 1), np.float64(2.5), np.float32(0.1),
                  np.float16(-1.5), np.float16(6e-8), np.bool_(True), np.str_('a\u20ac\U0001f600'), np.bytes_(b'ab'),
                  np.complex64(1 + 2j), np.complex128(2 + 0j), np.array([-7], '>i4').view(np.ndarray)[0]):
        line('equal', value.dtype.name, value, value.item())
        if value.dtype.kind != 'c':
            line('shown', value.dtype.name, value, repr(value))
    line('equal', 'timestamp', pd.Timestamp('2026-01-31 12:00:00.5'), datetime.datetime(2026, 1, 31, 12, 0, 0, 500000))
    grid = np.arange(6, dtype='i2').reshape(2, 3)
    for name, array in {
            'zeros': np.zeros(3), 'grid': grid, 'transposed': grid.T, 'fortran': np.asfortranarray(np.ones((2, 3, 4))),
            'big-endian': np.arange(3, dtype='>i8'), 'bools': np.array([True, False]),
            'texts': np.array(['a', 'bcd', '']), 'bytes': np.array([b'a', b'bcd']),
            'floats': np.array([0.5, 0.1], 'f4'), 'halves': np.array([0.5, 2], 'f2'),
            'objects': np.array([1, 'a', None, [2]], dtype=object),
            'object-grid': np.array([[1, 'a'], [2, None]], object).T, 'empty': np.zeros(0),
            'empty-rows': np.zeros((2, 0)), 'unsigned': np.array([2 ** 64 - 1], 'u8'),
            'times': np.array(['2026-01-31T12:00:01.5'], 'M8[us]'), 'every-second': np.arange(6)[::2],
            'broadcast': np.broadcast_to(np.float64(1), (3,))}.items():
        line('items', name, array, array.tolist())
        line('items', name + '-protocol-5', array, array.tolist(), 5)
    line('items', 'times-in-nanoseconds', np.array(['2026-01-31T12:00:01.5'], 'M8[ns]'),
         [datetime.datetime(2026, 1, 31, 12, 0, 1, 500000)])
    line('items', 'iterator', iter(grid[0].tolist()), [0, 1, 2])
    for name, array in {'complex': np.array([1j]), 'records': np.array([(1, 2.)], [('a', 'i4'), ('b', 'f8')]),
                        'durations': np.array([1], 'm8[s]'), 'no-time': np.array(['NaT'], 'M8[us]'),
                        'masked': np.ma.array([1, 2], mask=[0, 1]), 'no-dimensions': np.array(5)}.items():
        line('refused', name, array)
    times = pd.Series(pd.date_range('2026-01-31', periods=2))
    for name, series in {
            'series': pd.Series([1, 2]), 'named-series': pd.Series([1.5, 2], name='x', index=['a', 'b']),
            'text-series': pd.Series(['a', '\u20ac']), 'object-series': pd.Series([1, 'a', None], dtype=object),
            'bool-series': pd.Series([True, False]), 'categories': pd.Series(['b', 'a', 'b'], dtype='category'),
            'nullable': pd.Series([1, 2], dtype='Int64'), 'strings': pd.Series(['a', 'b'], dtype='string'),
            'column': pd.DataFrame({'a': [1, 2], 'b': [3, 4]})['b'], 'tail': pd.Series([1, 2, 3])[1:],
            'text-tail': pd.Series(['a', 'bc', 'd'])[1:], 'every-other': pd.Series([1, 2, 3])[::2],
            'index': pd.Index([1, 2]), 'text-index': pd.Index(['a', 'b']), 'range-index': pd.RangeIndex(1, 6, 2),
            'category-index': pd.CategoricalIndex(['b', 'a'])}.items():
        line('items', name, series, [item.item() if hasattr(item, 'item') else item for item in series.tolist()])
    line('items', 'time-series', times, [each.to_pydatetime() for each in times])
    line('items', 'time-index', pd.Index(times), [each.to_pydatetime() for each in times])
    for name, series in {'missing': pd.Series([1, None], dtype='Int64'), 'zoned': times.dt.tz_localize('Europe/Paris'),
                         'periods': pd.period_range('2026', periods=2), 'intervals': pd.interval_range(0, 2),
                         'time-deltas': pd.Series(pd.timedelta_range('1s', periods=2)),
                         'many-levels': pd.MultiIndex.from_tuples([(1, 'a')])}.items():
        line('refused', name, series)


if __name__ == '__main__':
    {'standard': standard, 'packages': packages}[sys.argv[1]]()
