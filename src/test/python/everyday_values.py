"""Values that everyday programs give to a manager's objects: what CPython's own server does with them, a host does.

    everyday_values.py HOST:PORT KEYFILE [PACKAGE]    PACKAGE: multiprocessing, or multiprocess

Prints ``right``, or what is wrong. What concerns numpy and pandas runs when they are installed, or in the folder that
PICKLES_PACKAGES names.
"""
import collections
import importlib
import itertools
import os
import queue
import sys

if os.environ.get('PICKLES_PACKAGES'):
    sys.path.insert(0, os.environ['PICKLES_PACKAGES'])

Point = collections.namedtuple('Point', 'x y')


class Text(str):
    pass


def iterables(m):
    entries = {'a': 1, 'b': 2}
    yield m.list(entries.keys())[:], ['a', 'b']
    yield m.list(entries.items())[:], [('a', 1), ('b', 2)]
    yield m.dict(zip('ab', [1, 2])).copy(), entries
    yield m.dict(enumerate('ab')).copy(), {0: 'a', 1: 'b'}
    yield m.list(reversed([1, 2]))[:], [2, 1]
    yield m.list(map(int, ['1', '2']))[:], [1, 2]
    yield m.Array('i', range(3))[:].tolist(), [0, 1, 2]
    items = m.list(range(5))
    if sys.version_info < (3, 14):  # which pickles nothing of itertools
        items[1:3] = itertools.chain([8], [9])
        items.extend(itertools.islice([1, 2, 3], 2))
    else:
        items[1:3] = zip([8, 9])
        items[1:] = [8, 9, 3, 4, 1, 2]
    yield items[:], [0, 8, 9, 3, 4, 1, 2]


def keys_of_own_classes(m):
    entries = m.dict()
    entries[Text('red')] = 1
    entries[Point(1, 2)] = 2
    yield (entries['red'], entries[(1, 2)], Text('red') in entries), (1, 2, True)
    yield entries.keys(), ['red', (1, 2)]


def proxies_within(m):
    inner = m.list([1])
    outer = m.dict(a=inner, b=[inner])
    outer['a'].append(2)
    yield outer['b'][0][:], [1, 2]
    jobs, answers = m.Queue(), m.Queue()
    jobs.put({'answer to': answers})
    jobs.get()['answer to'].put('done')
    yield answers.get(), 'done'


def handles(m, pipe):
    one, other = pipe()
    entries = m.dict(a=1)
    try:
        entries['end'] = one
        yield 'stored', 'refused'
    except TypeError as refused:
        yield 'pickle.dumps(tensor)' in str(refused), True
    yield entries.copy(), {'a': 1}
    jobs = m.Queue()
    jobs.put(one)
    jobs.get().send('hello')
    yield other.recv(), 'hello'


def numbers_of_numpy(m, np):
    entries = m.dict({1: 'one'})
    entries[np.int64(5)] = 'five'
    yield (entries[5], entries[np.int8(1)], type(entries.keys()[1])), ('five', 'one', np.int64)
    items = m.list([1, 2, 3, 4])
    yield (np.int64(2) in items, items[np.int64(1)], items[np.int32(1):np.int8(3)]), (True, 2, [2, 3])
    yield (items.index(np.float64(3)), items * np.int64(0)), (2, [])
    jobs = m.Queue(np.int64(1))
    jobs.put('x')
    try:
        jobs.put('y', True, np.float64(0.01))
        yield 'put', 'full'
    except queue.Full:
        pass
    yield m.Semaphore(np.int64(1)).acquire(True, np.float32(0.5)), True
    yield m.list(np.zeros(3))[:], [0, 0, 0]
    yield m.Array('d', np.arange(3.0))[:].tolist(), [0, 1, 2]


def series_of_pandas(m, pd):
    items = m.list()
    items.extend(pd.Series([1, 2]))
    items.extend(pd.Series(['a']))
    items.extend(pd.Index([3]))
    yield items[:], [1, 2, 'a', 3]
    yield m.dict(pd.Series([1, 2], index=['a', 'b'])).copy(), {'a': 1, 'b': 2}
    frame = pd.DataFrame({'id': [7, 8], 'share': [0.5, 1]})
    yield m.dict(zip(frame['id'], frame['share'])).copy(), {7: 0.5, 8: 1}


def main(at, key_file, package='multiprocessing'):
    multiprocessing = importlib.import_module(package)
    host, port = at.rsplit(':', 1)
    with open(key_file, 'rb') as file:
        key = file.read().strip()
    multiprocessing.current_process().authkey = key
    m = importlib.import_module(package + '.managers').SyncManager(address=(host, int(port)), authkey=key)
    m.connect()
    groups = [iterables(m), proxies_within(m), handles(m, multiprocessing.Pipe)]
    if package == 'multiprocessing':
        groups.append(keys_of_own_classes(m))  # dill sends the classes of a main program whole
    for name, group in ('numpy', numbers_of_numpy), ('pandas', series_of_pandas):
        if importlib.util.find_spec(name) or os.path.basename(os.environ.get('PICKLES_PACKAGES', '')) == 'pandas':
            groups.append(group(m, importlib.import_module(name)))
    wrong = [pair for group in groups for pair in group if pair[0] != pair[1]]
    print('\n'.join('%r should be %r' % pair for pair in wrong) or 'right')


if __name__ == '__main__':
    import importlib.util
    main(*sys.argv[1:])
