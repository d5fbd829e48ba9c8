//! The tree against the vectors of RFC 6962 and another implementation.

use ct_merkle::mem_backed_tree::MemoryBackedTree;
use sha2::Sha256;

use super::*;

type Reference = MemoryBackedTree<Sha256, Vec<u8>>;

const SIZE_MAX: u64 = 65;

fn entry(index: u64) -> Vec<u8> {
    format!("entry {index}").into_bytes()
}

fn tree(size: u64) -> Tree<Nodes> {
    let mut tree = Tree::open(Nodes::new(), 0);
    for index in 0..size {
        assert_eq!(tree.append(leaf_hash(&entry(index))), Ok(index));
    }
    tree
}

fn reference(size: u64) -> Reference {
    let mut reference = Reference::new();
    (0..size).for_each(|index| reference.push(entry(index)));
    reference
}

fn head(nodes: &Tree<Nodes>, size: u64) -> TreeHead {
    TreeHead { size, root: root(nodes, size).unwrap() }
}

fn joined(path: &[Digest]) -> Vec<u8> {
    path.iter().flat_map(|hash| *hash.as_bytes()).collect()
}

#[test]
fn roots_are_those_of_the_rfc_6962_vectors() {
    let entries = ["", "00", "10", "2021", "3031", "40414243", "5051525354555657", "606162636465666768696a6b6c6d6e6f"];
    let roots = [
        "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
        "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
        "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
        "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
        "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
        "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
        "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
        "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
        "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328",
    ];
    let mut tree = Tree::open(Nodes::new(), 0);
    assert_eq!(tree.head().unwrap().root.to_hex(), roots[0]);
    for (entry, root) in entries.iter().zip(&roots[1..]) {
        tree.append(leaf_hash(&hex::decode(entry).unwrap())).unwrap();
        assert_eq!(tree.head().unwrap().root.to_hex(), *root, "size {}", tree.size());
    }
}

#[test]
fn roots_and_paths_are_those_of_another_implementation() {
    let tree = tree(SIZE_MAX);
    for size in 0..=SIZE_MAX {
        let reference = reference(size);
        let head = head(&tree, size);
        assert_eq!(head.root.as_bytes()[..], reference.root().as_bytes()[..], "root of {size}");
        for index in 0..size {
            let path = inclusion_path(&tree, index, size).unwrap();
            let theirs = reference.prove_inclusion(usize::try_from(index).unwrap());
            assert_eq!(joined(&path), theirs.as_bytes(), "leaf {index} of {size}");
            assert_eq!(verify_inclusion(leaf_hash(&entry(index)), index, &head, &path), Ok(()));
        }
        for old in 1..size {
            let path = consistency_path(&tree, old, size).unwrap();
            let theirs = reference.prove_consistency(usize::try_from(size - old).unwrap());
            assert_eq!(joined(&path), theirs.as_bytes(), "from {old} to {size}");
            assert_eq!(verify_consistency(&self::head(&tree, old), &head, &path), Ok(()));
        }
    }
}

/// The path with one byte of one hash changed, with one hash less and with one more.
fn altered(path: &[Digest]) -> Vec<Vec<Digest>> {
    let mut all = Vec::new();
    for place in 0..path.len() {
        for byte in 0..32 {
            let mut bytes = *path[place].as_bytes();
            bytes[byte] ^= 1;
            let mut other = path.to_vec();
            other[place] = Digest::from_bytes(bytes);
            all.push(other);
        }
        let mut shorter = path.to_vec();
        shorter.remove(place);
        all.push(shorter);
    }
    all.push([path, &[Digest::ZERO]].concat());
    all
}

#[test]
fn an_altered_inclusion_path_is_refused() {
    let tree = tree(20);
    for size in 1..=20 {
        let head = head(&tree, size);
        for index in 0..size {
            let leaf = leaf_hash(&entry(index));
            let path = inclusion_path(&tree, index, size).unwrap();
            for other in altered(&path) {
                assert!(verify_inclusion(leaf, index, &head, &other).is_err(), "{index} {size}");
            }
            for other in (0..=size).filter(|other| *other != index) {
                assert!(verify_inclusion(leaf, other, &head, &path).is_err(), "{index} as {other} of {size}");
            }
            assert_eq!(verify_inclusion(Digest::ZERO, index, &head, &path), Err(ProofError::Root));
            for other in (0..=40).filter(|other| *other != size) {
                let claimed = TreeHead { size: other, root: head.root };
                // Only a size that asks for the same siblings goes through.
                let same = index < other && sides(index, other) == sides(index, size);
                assert_eq!(verify_inclusion(leaf, index, &claimed, &path).is_ok(), same, "{index} {size} {other}");
            }
        }
    }
}

fn sides(index: u64, size: u64) -> Vec<bool> {
    siblings(NodeId { level: 0, index }, size).iter().map(|sibling| sibling.side == Side::Left).collect()
}

#[test]
fn an_altered_consistency_path_is_refused() {
    let tree = tree(20);
    for size in 2..=20 {
        let new = head(&tree, size);
        for before in 1..size {
            let old = head(&tree, before);
            let path = consistency_path(&tree, before, size).unwrap();
            for other in altered(&path) {
                assert!(verify_consistency(&old, &new, &other).is_err(), "{before} {size}");
            }
            for other in (0..=size).filter(|other| *other != before) {
                let claimed = TreeHead { size: other, root: old.root };
                assert!(verify_consistency(&claimed, &new, &path).is_err(), "{before} as {other} of {size}");
            }
            let forged = TreeHead { root: Digest::ZERO, ..old };
            assert!(verify_consistency(&forged, &new, &path).is_err(), "{before} {size}");
            let forged = TreeHead { root: Digest::ZERO, ..new };
            assert_eq!(verify_consistency(&old, &forged, &path), Err(ProofError::Root));
        }
    }
}

#[test]
fn the_same_size_is_the_same_tree() {
    let tree = tree(5);
    let head = head(&tree, 5);
    assert_eq!(consistency_path(&tree, 5, 5), Ok(vec![]));
    assert_eq!(verify_consistency(&head, &head, &[]), Ok(()));
    let other = TreeHead { root: Digest::ZERO, ..head };
    assert_eq!(verify_consistency(&head, &other, &[]), Err(ProofError::Root));
    let found = verify_consistency(&head, &head, &[Digest::ZERO]);
    assert_eq!(found, Err(ProofError::Length { found: 1, needed: 0 }));
}

#[test]
fn an_update_gives_the_tree_that_building_anew_gives() {
    for size in 1..=SIZE_MAX {
        for index in 0..size {
            let base = tree(size).into_changes();
            let mut changed = Tree::open(&base, size);
            changed.update(index, leaf_hash(b"other")).unwrap();
            let mut anew = Tree::open(Nodes::new(), 0);
            for leaf in 0..size {
                let entry = if leaf == index { b"other".to_vec() } else { entry(leaf) };
                anew.append(leaf_hash(&entry)).unwrap();
            }
            assert_eq!(changed.head(), anew.head(), "leaf {index} of {size}");
            let mut nodes = base.clone();
            nodes.extend(changed.into_changes());
            assert_eq!(nodes, anew.into_changes(), "leaf {index} of {size}");
        }
    }
}

#[test]
fn trees_stand_on_one_another() {
    let base = tree(3).into_changes();
    let mut first = Tree::open(&base, 3);
    first.append(leaf_hash(&entry(3))).unwrap();
    let mut second = Tree::open(&first, first.size());
    second.append(leaf_hash(&entry(4))).unwrap();
    second.update(0, leaf_hash(b"other")).unwrap();
    assert_eq!(first.head().unwrap(), head(&tree(5), 4));
    assert_eq!(second.changes().len(), 4);
    let mut other = tree(5);
    other.update(0, leaf_hash(b"other")).unwrap();
    assert_eq!(second.head(), other.head());
}

#[test]
fn what_does_not_exist_is_named() {
    let mut tree = tree(6);
    assert_eq!(tree.update(6, Digest::ZERO), Err(TreeError::Index { index: 6, size: 6 }));
    assert_eq!(inclusion_path(&tree, 7, 7), Err(TreeError::Index { index: 7, size: 7 }));
    assert_eq!(inclusion_path(&tree, 5, 7), Err(TreeError::Missing { level: 0, index: 6 }));
    assert_eq!(consistency_path(&tree, 0, 6), Err(TreeError::Sizes { old: 0, new: 6 }));
    assert_eq!(consistency_path(&tree, 6, 5), Err(TreeError::Sizes { old: 6, new: 5 }));
    let mut full = Tree::open(Nodes::new(), u64::MAX);
    assert_eq!(full.append(Digest::ZERO), Err(TreeError::Full));
    assert_eq!(full.size(), u64::MAX);
}

#[test]
fn a_failed_change_changes_nothing() {
    let mut nodes = tree(3).into_changes();
    nodes.remove(&NodeId { level: 1, index: 0 });
    let mut tree = Tree::open(nodes, 3);
    assert_eq!(tree.append(Digest::ZERO), Err(TreeError::Missing { level: 1, index: 0 }));
    assert_eq!((tree.size(), tree.changes().len()), (3, 0));
}

#[test]
fn the_largest_numbers_do_not_overflow() {
    let sizes = [0, 1, 2, (1 << 63) - 1, 1 << 63, (1 << 63) + 1, u64::MAX - 1, u64::MAX];
    for size in sizes {
        for index in sizes {
            let head = TreeHead { size, root: Digest::ZERO };
            let old = TreeHead { size: index, root: Digest::ZERO };
            for length in [0, 1, 63, 64, 65, 66] {
                let path = vec![Digest::ZERO; length];
                assert!(verify_inclusion(leaf_hash(b""), index, &head, &path).is_err());
                let same = index == size && size != 0 && length == 0;
                assert_eq!(verify_consistency(&old, &head, &path).is_ok(), same, "{index} {size} {length}");
            }
            assert!(siblings(NodeId { level: 0, index }, size).len() <= 64);
        }
    }
}

#[test]
fn leaves_that_come_together_make_the_nodes_that_they_make_one_by_one() {
    for (old, new) in (0..=SIZE_MAX).flat_map(|new| (0..=new).map(move |old| (old, new))) {
        let base = tree(old);
        let (mut singly, mut together) = (Tree::open(&base, old), Tree::open(&base, old));
        let leaves: Vec<_> = (old..new).map(|index| leaf_hash(&entry(index))).collect();
        for leaf in &leaves {
            singly.append(*leaf).unwrap();
        }
        together.append_all(leaves).unwrap();
        assert_eq!((together.size(), together.changes()), (new, singly.changes()), "from {old} to {new}");
    }
}

#[test]
fn leaves_that_change_together_make_the_nodes_that_they_make_one_by_one() {
    for size in 0..=SIZE_MAX {
        let base = tree(size);
        for (first, step) in (0..=size).flat_map(|first| [1, 2, 3, 7, 64].map(|step| (first, step))) {
            let (mut singly, mut together) = (Tree::open(&base, size), Tree::open(&base, size));
            let leaves = BTreeMap::from_iter((first..size).step_by(step).map(|at| (at, leaf_hash(&entry(size + at)))));
            leaves.iter().for_each(|(index, leaf)| singly.update(*index, *leaf).unwrap());
            together.update_all(leaves).unwrap();
            assert_eq!(together.changes(), singly.changes(), "of {size}, from {first} by {step}");
        }
        let beyond = Tree::open(&base, size).update_all(BTreeMap::from([(size, Digest::ZERO)]));
        assert_eq!(beyond, Err(TreeError::Index { index: size, size }));
    }
}
