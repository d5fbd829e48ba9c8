//! A list of participants, of which the ledger gets counts and a root.

use std::collections::BTreeSet;

use plenary_core::{Digest, Salt};
use plenary_procedure::{
    meeting::{
        attendance::Counted,
        attendee::{self, Attendee, Listed},
    },
    state::Counts,
    values::Text,
};

use self::rows::Row;
use crate::{error::InputError, random};

pub mod rows;

/// The list, in which each row has its pid and its salt.
pub struct List {
    rows: Vec<Row>,
    attendees: Vec<Attendee>,
}

impl List {
    /// Draws the pids and salts that rows do not have.
    pub fn of(mut rows: Vec<Row>) -> Result<Self, InputError> {
        let (mut attendees, mut pids) = (Vec::new(), BTreeSet::new());
        for row in &mut rows {
            let pid = row.pid.take().map_or_else(random::pid, |pid| Ok(pid.0))?;
            let salt = match &row.salt {
                Some(salt) => Salt::from_hex(salt).ok_or_else(|| {
                    let remedy = "leave it empty, and a new one is drawn";
                    InputError::new(format!("the salt of {pid} is not 64 hexadecimal digits"), remedy)
                })?,
                None => Salt::from_bytes(random::bytes()?),
            };
            if !pids.insert(pid.clone()) {
                return Err(InputError::new(format!("{pid} is in the list twice"), "leave one row for each person"));
            }
            (row.pid, row.salt) = (Some(Text(pid.clone())), Some(salt.to_hex()));
            attendees.push(Attendee { pid, mode: row.mode, salt });
        }
        Ok(Self { rows, attendees })
    }

    /// The table as CSV, from which the same root follows again.
    pub fn to_csv(&self) -> Result<String, InputError> {
        let defect = "a list of participants cannot be written";
        let mut writer = csv::Writer::from_writer(Vec::new());
        self.rows.iter().try_for_each(|row| writer.serialize(row)).map_err(|_| InputError::defect(defect))?;
        let table = writer.into_inner().ok().and_then(|bytes| String::from_utf8(bytes).ok());
        table.ok_or_else(|| InputError::defect(defect))
    }

    /// The counts, none of which is smaller than `fewest`.
    pub fn counts(&self, fewest: u32) -> Counts {
        let counted = |Row { mode, category, country, organization, .. }: &Row| Counted {
            mode: *mode,
            category: *category,
            country: *country,
            organization: organization.clone(),
        };
        Counts::of(&self.rows.iter().map(counted).collect::<Vec<_>>(), fewest)
    }

    /// The root, and what proves each entry.
    pub fn prove(&self) -> Result<(Digest, Vec<Listed>), InputError> {
        attendee::prove(&self.attendees).map_err(|_| InputError::defect("a list of participants has no root"))
    }
}
