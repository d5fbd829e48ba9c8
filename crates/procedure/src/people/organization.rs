//! Organisations: who they are, and the keys and standing roles of some.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{entry::Finding, record::Name, signature::MemberKey, time::Moment};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Signatory, Stop, check_list, definition::record_types},
    people::key,
    record::{
        capacity::Capacity,
        record_type::RecordType,
        refusal::{Refusal, record::RecordRefusal},
    },
    rules,
    state::{
        Annex,
        people::{Category, Keys, Organization},
    },
    values::{
        edition::Edition,
        fields::in_order,
        text::{Country, Text, Title},
    },
};

record_types! {
    /// Registers an organisation.
    ORGANIZATION_REGISTER "organization.register" Ledger [[Secretariat]] OrganizationRegister => register;
    /// Registers several organisations at once.
    ORGANIZATION_REGISTER_LIST "organization.register-list" Ledger [[Secretariat]] OrganizationList => register_list { since: Edition::Two };
}

/// Body of `organization.register-list`: all are taken, or none.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct OrganizationList {
    /// Up to fifty organisations.
    pub organizations: Vec<ListedOrganization>,
}

impl OrganizationList {
    /// The most that one record registers, so that their names and findings fit an entry of the log.
    pub const MAX: usize = 50;
}

/// An organisation in a list; a key is given by a record of its own, where it is not overlooked.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct ListedOrganization {
    /// Its id, such as `caict`; not of the form of a pid.
    pub id: Text<Name>,
    /// Its name.
    #[schemars(example = &"University A")]
    pub title: Text<Title>,
    /// Its country.
    pub country: Text<Country>,
    /// What it is to ITU (circular 5).
    #[schemars(example = &"academia")]
    pub category: Category,
}

/// Body of `organization.register`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct OrganizationRegister {
    /// Its id, such as `caict`; not of the form of a pid.
    pub id: Text<Name>,
    /// Its name.
    #[schemars(example = &"University A")]
    pub title: Text<Title>,
    /// Its country.
    pub country: Text<Country>,
    /// What it is to ITU (circular 5).
    #[schemars(example = &"academia")]
    pub category: Category,
    /// Its own key, if it signs itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<Text<MemberKey>>,
    /// Organisations that it belongs to or that belong to it, so that their positions are seen together.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(example = vec!["institute-b"])]
    pub related: Vec<Text<Name>>,
}

impl Organization {
    /// Whether this organisation may sign a record of this type so at `time`.
    pub(crate) fn check_key(
        &self,
        signatory: &Signatory,
        record_type: RecordType,
        time: Moment,
    ) -> Result<(), Refusal> {
        let Signatory { who, capacity, key } = signatory;
        match self.nodes.values().find(|keys| keys.has(key)) {
            None => self.keys.check(who, key, time),
            Some(keys) if record_type.about().is_attestation && *capacity == Capacity::Organization => {
                keys.check(who, key, time)
            }
            Some(_) => Err(RecordRefusal::NodeKey(who.clone()).into()),
        }
    }
}

pub(crate) fn register(act: &mut Act<'_>) -> Result<(), Stop> {
    register_one(act, act.body()?)
}

fn register_list(act: &mut Act<'_>) -> Result<(), Stop> {
    let OrganizationList { organizations } = act.body()?;
    check_list("organizations", organizations.iter().map(|it| &it.id), OrganizationList::MAX)?;
    for ListedOrganization { id, title, country, category } in organizations {
        let named = id.to_string();
        register_one(act, OrganizationRegister { id, title, country, category, key: None, related: Vec::new() })?;
        act.add_fact("organization", named.into());
    }
    Ok(())
}

fn register_one(act: &mut Act<'_>, body: OrganizationRegister) -> Result<(), Stop> {
    let subject = act.organization_subject(&body.id.0)?;
    let known = act.load::<Organization>(&subject)?;
    // The genesis line names authorities without a title, which a record may add once.
    let (registered, keys, standing, nodes) = match known {
        None => (Text(act.time()), Keys::default(), BTreeSet::new(), BTreeMap::new()),
        Some(Organization { title: None, registered, keys, standing, nodes, .. }) if body.key.is_none() => {
            (registered, keys, standing, nodes)
        }
        Some(_) => return Err(RecordRefusal::AlreadyRecorded(subject).into()),
    };
    // Whoever gives the founders their first keys could otherwise become the operators' quorum.
    if body.key.is_some() && act.since(Edition::Two) && key::runs_a_validator(act, &body.id.0)? {
        return Err(RecordRefusal::OneKey(body.id.0).into());
    }
    let related: BTreeSet<_> = body.related.iter().cloned().collect();
    if related.len() != body.related.len() || Organization::RELATED_MAX < related.len() {
        return Err(RecordRefusal::List { field: "related" }.into());
    }
    let keys = body.key.map_or(keys, |key| Keys::new(&key.0, act.time()));
    // Where an organisation has its seat keeps nobody from taking part.
    let is_outside = act.since(Edition::Two) && !Annex::default().admits(&body.country);
    let (result, fact) = if is_outside { (Finding::Noted, "no_member") } else { (Finding::Met, "country") };
    act.find(&rules::R21, result, [(fact, body.country.to_string().into())]);
    act.put(
        subject,
        Organization {
            title: Some(body.title),
            country: Some(body.country),
            category: body.category,
            registered,
            keys,
            standing,
            related,
            nodes,
        },
    );
    Ok(())
}
