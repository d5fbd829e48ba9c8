//! Proofs, lists and checkpoints.

use plenary_core::{
    block::{Height, TreeHead},
    entry::RecordEntry,
    hash::Digest,
    merkle,
};
use plenary_procedure::execute::Base;
use plenary_store::{ChainLink, Checkpoint, Error, Evidence, Fate, Mention, Store};
use tempfile::tempdir;

use crate::ledger::{GROUP, MEETING, commit, commit_many, found, head_at, memory, subject};

#[test]
fn proofs_are_those_of_a_tree_in_memory() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    commit_many(&store, 9);
    let view = store.view().unwrap();
    let tree = memory(&view);
    let end = tree.size();
    for size in 1..=end {
        assert_eq!(view.log_head(size), Ok(head_at(&tree, size)));
        for index in 0..size {
            assert_eq!(view.inclusion_path(index, size).unwrap(), merkle::inclusion_path(&tree, index, size).unwrap());
            let path = view.consistency_path(index + 1, size).unwrap();
            assert_eq!(path, merkle::consistency_path(&tree, index + 1, size).unwrap());
        }
    }
    assert_eq!(view.inclusion_path(0, end + 1), Err(Error::Beyond { size: end + 1, stored: end }));
    assert_eq!(view.inclusion_path(end, end), Err(Error::NoSuchProof));
    assert_eq!(view.consistency_path(0, end), Err(Error::NoSuchProof));
}

#[test]
fn a_list_is_read_to_its_end() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    let names: Vec<String> = (1..=25).map(|number| format!("fg-dlt/contribution/DLT-I-{number:03}")).collect();
    for names in names.chunks(7) {
        let plan: Vec<Vec<&str>> = names.iter().map(|name| vec![name.as_str(), GROUP]).collect();
        let plan: Vec<&[&str]> = plan.iter().map(Vec::as_slice).collect();
        commit(&store, &plan);
    }
    let view = store.view().unwrap();
    //    limit, pages of 25
    for (limit, pages) in [(0, 25), (1, 25), (10, 3), (24, 2), (25, 1), (26, 1), (usize::MAX, 1)] {
        let (mut subjects, mut next, mut read) = (Vec::new(), None, 0);
        loop {
            let page = view.subjects("fg-dlt/contribution/", next.as_ref(), limit).unwrap();
            subjects.extend(page.items.iter().map(|subject| subject.as_str().to_owned()));
            next = page.next;
            read += 1;
            if next.is_none() {
                break;
            }
        }
        assert_eq!((&subjects, read), (&names, pages), "limit {limit}");
        let (mut links, mut from, mut read) = (Vec::new(), 0, 0);
        loop {
            let page = view.chain(&subject(GROUP), from, limit).unwrap();
            links.extend(page.items);
            read += 1;
            let Some(next) = page.next else { break };
            from = next.position;
        }
        assert_eq!((links.len(), read), (25, pages), "limit {limit}");
        let about = |link: &ChainLink| {
            let entry = view.entry(link.index).unwrap().unwrap();
            String::from_utf8(entry).unwrap().contains("fg-dlt/group")
        };
        assert!(links.iter().all(about) && links.is_sorted_by(|a, b| a.position < b.position && a.index < b.index));
    }
    assert_eq!(view.subjects("fg-dlt/nothing/", None, 9).unwrap().items, []);
    assert_eq!(view.chain(&subject("fg-dlt/meeting/9"), 0, 9).unwrap().items, []);
    assert_eq!(view.chain(&subject(GROUP), 25, 9).unwrap().items, []);
    assert_eq!(view.chain(&subject(GROUP), u64::MAX, 9).unwrap().items, []);
}

#[test]
fn entries_are_read_in_order_and_to_their_end() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    let plan: Vec<&[&str]> = vec![&[MEETING]; 120];
    for _ in 0..10 {
        commit(&store, &plan);
    }
    let view = store.view().unwrap();
    let end = view.head().log.size;
    let (mut read, mut from) = (Vec::new(), Some(0));
    while let Some(first) = from {
        let page = view.entries(first..u64::MAX).unwrap();
        assert_eq!(page.first, first);
        assert!(page.entries.len() <= 1_000 && !page.entries.is_empty());
        read.extend(page.entries);
        from = page.next;
    }
    let one_by_one: Vec<Vec<u8>> = (0..end).map(|index| view.entry(index).unwrap().unwrap()).collect();
    assert_eq!(read, one_by_one);
    assert_eq!(view.entries(3..5).unwrap().entries, one_by_one[3..5]);
    assert_eq!(view.entries(end..end + 5).unwrap().entries, Vec::<Vec<u8>>::new());
    assert_eq!(view.entries(5..5).unwrap().next, None);
}

#[test]
fn records_are_found_by_their_number() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    assert!(store.view().unwrap().records(0, 9).unwrap().is_empty());
    // Blocks of none, one and several records, many idle ones in between, and at the end.
    for (plan, idle) in [(1, 0), (3, 0), (0, 1), (2, 40), (1, 1), (1, 17)] {
        commit(&store, &vec![[MEETING].as_slice(); plan]);
        (0..idle).for_each(|_| drop(commit(&store, &[])));
    }
    let view = store.view().unwrap();
    let is_record = |index: &u64| RecordEntry::split(&view.entry(*index).unwrap().unwrap()).is_some();
    let all: Vec<u64> = (1..view.head().log.size).filter(is_record).collect();
    assert_eq!(all.len(), 8);
    for from in 0..10 {
        for limit in [0, 1, 2, 5, 8, usize::MAX] {
            let expected: Vec<u64> = all.iter().skip(from).take(limit).copied().collect();
            assert_eq!(view.records(from.try_into().unwrap(), limit).unwrap(), expected, "{limit} from {from} on");
        }
    }
}

#[test]
fn a_checkpoint_covers_what_came_before() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    let heads: Vec<TreeHead> = (0..4).map(|_| commit(&store, &[&[MEETING], &[GROUP]]).1.head.log).collect();
    let covering = |index| store.view().unwrap().checkpoint_covering(index).unwrap().map(|found| found.size);
    assert_eq!((covering(0), store.view().unwrap().latest_checkpoint()), (None, Ok(None)));
    for (head, text) in [(&heads[1], "one"), (&heads[3], "three")] {
        store.put_checkpoint(head, text.as_bytes()).unwrap();
    }
    // The first of a size stays, so that receipts do not change.
    store.put_checkpoint(&heads[3], b"other").unwrap();
    let (one, three) = (heads[1].size, heads[3].size);
    //    index, size of the checkpoint
    for (index, size) in [(0, one), (one - 1, one), (one, three), (three - 1, three)] {
        assert_eq!(covering(index), Some(size), "index {index}");
    }
    assert_eq!((covering(three), covering(u64::MAX)), (None, None));
    let latest = Checkpoint { size: three, text: b"three".to_vec() };
    assert_eq!(store.view().unwrap().latest_checkpoint(), Ok(Some(latest)));
    assert_eq!(store.view().unwrap().checkpoint(heads[0].size), Ok(None));
    store.verify().unwrap();
}

#[test]
fn a_checkpoint_is_of_a_head_that_there_was() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    let head = commit(&store, &[&[MEETING], &[GROUP]]).1.head.log;
    let inside = store.view().unwrap().log_head(head.size - 1).unwrap();
    let claims = [
        TreeHead { root: Digest::ZERO, ..head },
        TreeHead { size: head.size + 1, ..head },
        TreeHead { size: 0, root: Digest::of(b"") },
        inside,
    ];
    for claim in claims {
        assert_eq!(store.put_checkpoint(&claim, b""), Err(Error::NotAHead { size: claim.size }));
    }
}

#[test]
fn evidence_is_kept_once() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    let evidence = |height, bytes: &str| Evidence { height: Height::new(height).unwrap(), bytes: bytes.into() };
    let proofs = [evidence(3, "a"), evidence(3, "b"), evidence(300, "c"), evidence(3, "a")];
    for proof in &proofs {
        store.put_evidence(proof).unwrap();
    }
    let view = store.view().unwrap();
    let first = view.evidence(Height::GENESIS, &Digest::ZERO, 2).unwrap();
    assert_eq!(first.items.len(), 2);
    let next = first.next.unwrap();
    let second = view.evidence(next.height, &Digest::of(&next.bytes), 2).unwrap();
    assert_eq!((second.items, second.next), (vec![evidence(300, "c")], None));
}

#[test]
fn documents_are_found_by_their_digests() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    let digest = |first: u8| Digest::from_bytes([first; 32]);
    let mention = |first, index, fate| Mention { digest: digest(first), may_name_people: index % 2 == 0, index, fate };
    assert_eq!(store.view().unwrap().mentions_read(), Ok(0));
    // The last one comes after the key that says how far the log was read.
    let mentions = [
        mention(1, 7, Fate::Named { bytes: 5 }),
        mention(1, 300, Fate::Erased),
        mention(255, 8, Fate::Named { bytes: 5 }),
    ];
    store.put_mentions(301, &mentions).unwrap();
    // A start puts these into a file, whose filter must let them through.
    drop(store);
    let store = Store::open(&directory.path().join("ledger")).unwrap();
    let again = mention(1, 400, Fate::Named { bytes: 5 });
    store.put_mentions(401, &[again]).unwrap();
    let view = store.view().unwrap();
    assert_eq!(view.mentions_read(), Ok(401));
    assert_eq!(view.mentions(&digest(1), 9).unwrap(), [mentions[0], mentions[1], again]);
    assert_eq!(view.mentions(&digest(1), 1).unwrap(), mentions[..2], "an erasure is not overlooked");
    assert_eq!(view.mentions(&digest(255), 9).unwrap(), mentions[2..]);
    assert_eq!(view.mentions(&digest(255), 0).unwrap(), []);
    assert_eq!(view.mentions(&digest(2), 9).unwrap(), []);
    for (from, limit, named) in [(0, 9, [7, 400].as_slice()), (0, 1, &[7]), (1, 1, &[400]), (2, 9, &[])] {
        assert_eq!(view.naming(&digest(1), from, limit).unwrap(), named, "{limit} from {from} on");
    }
    assert!(view.naming(&digest(2), 0, 9).unwrap().is_empty());
    let page = view.documents(&Digest::ZERO, 1).unwrap();
    assert_eq!((page.items, page.next), (vec![digest(1)], Some(digest(255))));
    assert_eq!(view.documents(&digest(255), 1).unwrap().items, [digest(255)]);
}

/// Blocks of these sizes begin, fill and cross tiles and runs, and change slots in old tiles.
#[test]
fn trees_and_chains_are_whole_across_their_values() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    let (mut made, mut of_meeting) = (0, Vec::new());
    for count in [1, 13, 130, 2, 129] {
        let names: Vec<String> = (made..made + count).map(|number| format!("fg-dlt/contribution/{number}")).collect();
        let again = format!("fg-dlt/contribution/{}", made / 2);
        let mut plan: Vec<Vec<&str>> = names.iter().map(|name| vec![name.as_str(), MEETING]).collect();
        plan.push(vec![&again]);
        let (_, delta) = commit(&store, &plan.iter().map(Vec::as_slice).collect::<Vec<_>>());
        of_meeting.extend((delta.first..).take(count));
        made += count;
    }
    store.verify().unwrap();
    let view = store.view().unwrap();
    let (tree, size) = (memory(&view), view.head().log.size);
    for index in 0..size {
        assert_eq!(view.inclusion_path(index, size).unwrap(), merkle::inclusion_path(&tree, index, size).unwrap());
    }
    for from in 0..=of_meeting.len() + 1 {
        let page = view.chain(&subject(MEETING), u64::try_from(from).unwrap(), 131).unwrap();
        let found =
            page.items.iter().chain(&page.next).map(|link| (usize::try_from(link.position).unwrap(), link.index));
        assert!(found.eq(of_meeting.iter().copied().enumerate().skip(from).take(132)), "from {from}");
    }
}

#[test]
fn a_pinned_view_stays_as_it_was() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    let (_, delta) = commit(&store, &[&[MEETING]]);
    let slot = delta.slots[&subject(MEETING)];
    let (pinned, path) = (store.pin().unwrap(), store.view().unwrap().slot_path(slot.index).unwrap());
    commit(&store, &[&[MEETING], &[GROUP]]);
    drop(store);
    assert_eq!((pinned.view().head(), pinned.view().slot(&subject(MEETING))), (delta.head, Ok(Some(slot))));
    assert_eq!(pinned.view().slot_path(slot.index), Ok(path));
}
